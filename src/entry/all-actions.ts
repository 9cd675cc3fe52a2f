import { backup } from '../features/backups/definition.ts'
import { loadImages } from '../features/container-images/definition.ts'
import { bakeImage } from '../features/machine-images/definition.ts'
import { save } from '../features/saves/definition.ts'
import { teardown } from '../operations/down/definition.ts'
import { exec } from '../operations/exec/definition.ts'
import { kubeconfig } from '../operations/kubeconfig/definition.ts'
import { list } from '../operations/list/definition.ts'
import { nodeLogs } from '../operations/logs/definition.ts'
import { plan } from '../operations/plan/definition.ts'
import { recover } from '../operations/recover/definition.ts'
import { scale } from '../operations/scale/definition.ts'
import {
  bootstrapFirstServer,
  installCilium,
  inviteMachines,
  joinAgents,
  joinServers,
  provisionNodes,
} from '../operations/single-phase/definition.ts'
import { sweep } from '../operations/sweep/definition.ts'
import { cluster } from '../operations/up/definition.ts'
import { upgrade } from '../operations/upgrade/definition.ts'
import { verifyHa } from '../operations/verify/definition.ts'
import type { ActionDefinition } from '../runtime/define-action.ts'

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
