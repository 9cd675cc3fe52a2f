// What features add besides the operations in all-operations.ts: two actions, two commands, and two programs that outlive their step.
export { session } from '../features/api-access/session-entry.ts'
export { heartbeat } from '../features/diagnosis/heartbeat-entry.ts'
export { localCommand } from '../features/local/command.ts'
export { localCloud } from '../features/local/definition.ts'
export { reportStatus, reportStatusInputs } from '../features/report-status/definition.ts'
export { setupCommand } from '../features/setup/definition.ts'
