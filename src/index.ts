import './runtime/parse-without-compiling.ts'

export { main } from './entry/actions/run-step.ts'
export * from './entry/all-operations.ts'
export { cli } from './entry/cli/main.ts'
export { verification } from './entry/verification-entry.ts'
export { localCloud } from './features/local/definition.ts'
export { reportStatus } from './operations/report-status/definition.ts'
export { session } from './platform/nodes/session/entry.ts'
