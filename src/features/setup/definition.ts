import type { Command } from '../../entry/cli/commands.ts'
import { setupInputs } from './setup-inputs.ts'

export const setupCommand: Command = {
  name: 'setup',
  summary: 'Write a CloudFormation template with a repository’s AWS roles.',
  examples: ['setup acme/shop', 'setup acme/shop --branch master'],
  inputs: setupInputs,
  word: 'repository',
  run: async (call) => (await import('./run-setup.ts')).runSetup(call),
}
