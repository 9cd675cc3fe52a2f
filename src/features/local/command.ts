import type { Command } from '../../entry/cli/commands.ts'
import { localInputs } from './local-inputs.ts'

export const localCommand: Command = {
  name: 'local',
  summary: 'Create, verify and delete a cluster on this machine, without AWS.',
  examples: ['local', 'local --keep --rke2'],
  inputs: localInputs,
  word: 'name',
  run: async (call): Promise<number> => (await import('./run-local.ts')).runLocal(call),
}
