import type { ActionDefinition } from '../../runtime/define-action.ts'
import { main as runInProcess } from '../../runtime/main.ts'
import { asStep } from './run-step.ts'

/** The entry point of every action and post step. */
export const main = (action: ActionDefinition, step: 'main' | 'post' = 'main'): Promise<void> =>
  runInProcess(asStep(action), step)
