import { typedCommand } from '../../entry/cli/typed-command.ts'

/** The command that creates a cluster with real containers, without the name of this program. */
export const REAL_CLUSTER = 'local --keep --rke2'

/** What the local cloud's default cluster lacks, and how to get it. */
export const realClusterHint = (typed = typedCommand) =>
  `This simulated cluster runs no containers. For kubectl create, helm install, Services and volumes, run:

  ${typed(REAL_CLUSTER)}`
