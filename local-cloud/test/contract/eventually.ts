import { setTimeout } from 'node:timers/promises'

/** Only for what hangs: it ends before Jest's timeout, which would not say what was seen. */
export const PATIENCE_SECONDS = 120

/** Polls until `probe` returns true. Its last other value is in the error. */
export async function eventually(probe: () => unknown, pauseMs = 50): Promise<void> {
  const deadline = Date.now() + PATIENCE_SECONDS * 1000
  for (;;) {
    const seen = await probe()
    if (seen === true) return
    if (Date.now() > deadline) throw new Error(`not within ${PATIENCE_SECONDS} s: ${seen || probe}`)
    await setTimeout(pauseMs)
  }
}
