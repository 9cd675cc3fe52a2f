import './kit/parse-without-compiling.ts'

export { backup } from './actions/backup.ts'
export { bakeImage } from './actions/bake-image.ts'
export { cluster } from './actions/cluster.ts'
export { exec } from './actions/exec.ts'
export { kubeconfig } from './actions/kubeconfig.ts'
export { list } from './actions/list.ts'
export { loadImages } from './actions/load-images.ts'
export { localCloud } from './actions/local-cloud.ts'
export { main } from './actions/main.ts'
export { nodeLogs } from './actions/node-logs.ts'
export {
  bootstrapFirstServer,
  installCilium,
  inviteMachines,
  joinAgents,
  joinServers,
  provisionNodes,
} from './actions/phase-actions.ts'
export { plan } from './actions/plan.ts'
export { recover } from './actions/recover.ts'
export { save } from './actions/save.ts'
export { scale } from './actions/scale.ts'
export { sweep } from './actions/sweep.ts'
export { teardown } from './actions/teardown.ts'
export { upgrade } from './actions/upgrade.ts'
export { verifyHa } from './actions/verify-ha.ts'
export { cli } from './cli/main.ts'
export { session } from './nodes/session/entry.ts'
export { verification } from './operations/verification-entry.ts'
