import './runtime/parse-without-compiling.ts'

export { main } from './entry/actions/run-step.ts'
export * from './entry/all-operations.ts'
export { cli } from './entry/cli/main.ts'
export { heartbeat, localCloud, reportStatus, session } from './entry/other-entry-points.ts'
export { verification } from './entry/verification-entry.ts'
