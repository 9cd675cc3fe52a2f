import { test } from '@jest/globals'
import { step } from '../local-cloud/test/contract/step.ts'

// Each step has its own timeout, so that the error can name it. This is the longest that a timer allows.
const NO_TIMEOUT = 2 ** 31 - 1

/**
 * Declares one test whose steps build on each other. They keep their order under `--randomize`, and the first
 * one that fails ends the test.
 * @returns the function that adds a step
 */
export function story(title: string, stepTimeout = 300_000) {
  const steps: { name: string; body: () => unknown }[] = []
  const runSteps = async () => {
    for (const { name, body } of steps) await step(name, () => withTimeout(body, stepTimeout))
  }
  test(title, runSteps, NO_TIMEOUT)
  return (name: string, body: () => unknown): void => void steps.push({ name, body })
}

async function withTimeout(body: () => unknown, milliseconds: number): Promise<void> {
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`timed out after ${milliseconds / 1000} s`)), milliseconds)
  })
  try {
    await Promise.race([body(), timeout])
  } finally {
    clearTimeout(timer)
  }
}
