import type { ActionDefinition } from '../kit/define-action.ts'
import { backup } from './backup.ts'
import { bakeImage } from './bake-image.ts'
import { cluster } from './cluster.ts'
import { exec } from './exec.ts'
import { kubeconfig } from './kubeconfig.ts'
import { list } from './list.ts'
import { loadImages } from './load-images.ts'
import { nodeLogs } from './node-logs.ts'
import {
  bootstrapFirstServer,
  installCilium,
  inviteMachines,
  joinAgents,
  joinServers,
  provisionNodes,
} from './phase-actions.ts'
import { plan } from './plan.ts'
import { recover } from './recover.ts'
import { save } from './save.ts'
import { scale } from './scale.ts'
import { sweep } from './sweep.ts'
import { teardown } from './teardown.ts'
import { upgrade } from './upgrade.ts'
import { verifyHa } from './verify-ha.ts'

// The cast is needed because the list has actions with different inputs.
/** All actions of the shared bundle, in the order of their use. action.yml, README tables and dist/ are generated from it. */
export const allActions: readonly ActionDefinition[] = [
  cluster,
  inviteMachines,
  provisionNodes,
  bootstrapFirstServer,
  joinServers,
  joinAgents,
  installCilium,
  loadImages,
  verifyHa,
  upgrade,
  backup,
  kubeconfig,
  exec,
  scale,
  recover,
  list,
  teardown,
  sweep,
  bakeImage,
  save,
  plan,
  nodeLogs,
] as unknown as readonly ActionDefinition[]
