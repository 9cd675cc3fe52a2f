import { defaultCounts } from '../../../../decisions/settings/topology.ts'
import { typedCommand } from '../../../../entry/cli/typed-command.ts'

/** The command that creates a cluster with real containers, without the name of this program. */
export const REAL_CLUSTER = 'local --keep --rke2'

/** What the local cloud's default cluster lacks, and how to get it. */
export const realClusterHint = (typed = typedCommand) =>
  `This simulated cluster runs no containers. For kubectl create, helm install, Services and volumes, run:

  ${typed(REAL_CLUSTER)}`

type OptionValues = Readonly<Record<string, string>>

/**
 * How to get the usual numbers of nodes, which earlier releases also gave to `--keep --rke2`; undefined if the user chose the size.
 * @param used the typed options, with the defaults of a small cluster
 */
export function largerClusterHint(typed: OptionValues, used: OptionValues): string | undefined {
  const options = Object.entries(defaultCounts({}))
    .filter(([role]) => role in used && !(role in typed))
    .map(([role, count]) => `--${role} ${count}`)
  if (!options.length) return undefined
  return `With --keep --rke2, the cluster is small by default. For the usual size, add ${options.join(' ')}.`
}
