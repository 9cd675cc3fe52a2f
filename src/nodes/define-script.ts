import type { Script } from './node-runner.ts'

// Scripts that only read, or only write files, take seconds. The rest is reserve for a node under load.
const QUICK_SECONDS = 120

type Defaulted = 'settings' | 'timeoutSeconds'

/** A script for nodes, with the type of its answer taken from its schema. By default it has no settings, and may take two minutes. */
export const defineScript = <Answer>({
  settings = {},
  timeoutSeconds = QUICK_SECONDS,
  ...script
}: Omit<Script<Answer>, Defaulted> & Partial<Pick<Script<Answer>, Defaulted>>): Script<Answer> => ({
  ...script,
  settings,
  timeoutSeconds,
})
