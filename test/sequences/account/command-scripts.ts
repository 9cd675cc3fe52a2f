import { gzipSync } from 'node:zlib'
import { requestOf } from '../../operations/command-request.ts'
import type { Scripts } from './script.ts'

/** The scripts that run what the user has given. All of that succeeds. */
export const commandScripts: Scripts = {
  exec: () => ({
    ...{ parts: 1, end: true },
    part: gzipSync(JSON.stringify({ ending: 'exited', code: 0 })).toString('base64'),
  }),
  'node-setup'({ machine: { disk }, settings }) {
    const script = requestOf(settings).script.trim()
    if (disk.setups?.includes(script)) return { state: 'done-before' }
    if (disk.config) return { state: 'too-late' }
    disk.setups = [...(disk.setups ?? []), script]
    return { state: 'done' }
  },
}
