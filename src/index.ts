import './runtime/parse-without-compiling.ts'

export { localCloud } from './entry/actions/local-cloud.ts'
export { main } from './entry/actions/main.ts'
export { cli } from './entry/cli/main.ts'
export { verification } from './entry/verification-entry.ts'
export { backup } from './features/backups/definition.ts'
export { loadImages } from './features/container-images/definition.ts'
export { bakeImage } from './features/machine-images/definition.ts'
export { save } from './features/saves/definition.ts'
export { teardown } from './operations/down/definition.ts'
export { exec } from './operations/exec/definition.ts'
export { kubeconfig } from './operations/kubeconfig/definition.ts'
export { list } from './operations/list/definition.ts'
export { nodeLogs } from './operations/logs/definition.ts'
export { plan } from './operations/plan/definition.ts'
export { recover } from './operations/recover/definition.ts'
export { scale } from './operations/scale/definition.ts'
export {
  bootstrapFirstServer,
  installCilium,
  inviteMachines,
  joinAgents,
  joinServers,
  provisionNodes,
} from './operations/single-phase/definition.ts'
export { sweep } from './operations/sweep/definition.ts'
export { cluster } from './operations/up/definition.ts'
export { upgrade } from './operations/upgrade/definition.ts'
export { verifyHa } from './operations/verify/definition.ts'
export { session } from './platform/nodes/session/entry.ts'
