import { requestOf } from '../../operations/command-request.ts'
import type { Scripts } from './script.ts'
import { packedFile } from './script.ts'

/** The scripts that run what the user has given. All of that succeeds. */
export const commandScripts: Scripts = {
  exec: () => packedFile(JSON.stringify({ ending: 'exited', code: 0 })),
  'stop-command': () => ({ stopped: true }),
  'node-setup'({ machine: { disk }, settings }) {
    const script = requestOf(settings).script.trim()
    if (disk.setups?.includes(script)) return { state: 'done-before' }
    if (disk.config) return { state: 'too-late' }
    disk.setups = [...(disk.setups ?? []), script]
    return { state: 'done' }
  },
}
