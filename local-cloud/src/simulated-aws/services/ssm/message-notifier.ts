import type { World } from '../../world/world.ts'

/** Wakes a long poll when there is a message for it. */
export interface MessageNotifier {
  notify(instanceId: string): void
  /** Resolves when the instance is notified, after `milliseconds`, when the cloud closes, or when the client has `left`. */
  wait(instanceId: string, milliseconds: number, left?: AbortSignal): Promise<void>
}

export function createMessageNotifier({ clock, signal: closing }: World): MessageNotifier {
  const waiting = new Map<string, Set<() => void>>()
  closing.addEventListener('abort', () => {
    for (const sleepers of waiting.values()) for (const wake of sleepers) wake()
  })
  return {
    notify(instanceId) {
      for (const wake of waiting.get(instanceId) ?? []) wake()
    },
    wait(instanceId, milliseconds, left) {
      const sleepers = waiting.get(instanceId) ?? new Set()
      waiting.set(instanceId, sleepers)
      return new Promise((resolve) => {
        const woken = new AbortController()
        const wake = () => {
          woken.abort('woken')
          sleepers.delete(wake)
          left?.removeEventListener('abort', wake)
          resolve()
        }
        clock.sleep(milliseconds, woken.signal).then(wake, () => {})
        sleepers.add(wake)
        left?.addEventListener('abort', wake)
      })
    },
  }
}
