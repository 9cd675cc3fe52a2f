import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { afterAll, beforeAll } from '@jest/globals'

/**
 * Makes this file wait for others that lend the host's cgroups to a cloud. All such clouds share a record in
 * /run and the limit of inotify, which only the last one restores. Jest runs the hooks of one level in their
 * order, so start and end the clouds in tests or inside a `describe`.
 */
export function lockHostResources(): void {
  let directory: number
  beforeAll(async () => {
    // A lock file would be left behind.
    directory = openSync('/sys/fs/cgroup', 'r')
    const [code] = await once(spawn('flock', ['0'], { stdio: [directory, 'ignore', 'inherit'] }), 'exit')
    if (code !== 0) throw new Error(`flock ended with ${code}`)
  })
  afterAll(() => closeSync(directory))
}
