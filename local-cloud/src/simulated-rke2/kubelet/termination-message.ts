import { readFileSync } from 'node:fs'
import type { ContainerSpec } from './pod.ts'

// The kubelet's limits.
const LINES = 80
const BYTES = 2048

/** The termination message of a container: the end of its log, if it failed and terminationMessagePolicy says so. */
export function terminationMessage(
  { terminationMessagePolicy }: ContainerSpec,
  logFile: string,
  exitCode: number,
): string | undefined {
  if (exitCode === 0 || terminationMessagePolicy !== 'FallbackToLogsOnError') return undefined
  // Each line starts with its time, its stream and a flag for partial lines.
  const lines = readFileSync(logFile, 'utf8')
    .replace(/^\S+ \S+ \S /gm, '')
    .split('\n')
  return lines.slice(-LINES).join('\n').slice(-BYTES)
}
