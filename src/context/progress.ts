import { type ApiAddress, parseKubeconfig, toBase64 } from '../decisions/state/kubeconfig.ts'
import { names } from '../decisions/state/names.ts'
import type { StartProgress } from '../decisions/state/start-progress.ts'
import { readSecret, replaceSecret } from '../platform/aws/parameters.ts'
import { sourceFor } from '../platform/machines/find-machines.ts'
import { advice } from '../runtime/advice.ts'
import { messageOf, UserError } from '../runtime/errors.ts'
import type { Log } from '../runtime/log.ts'
import { creatingStep, step } from '../runtime/next-step.ts'
import type { ClusterRef, Context, ResolvedContext } from './context.ts'

// Stored in place of the kubeconfig, because the role that deploys may overwrite a parameter but not delete it.
const LOST = 'lost'

type ProgressContext = { readonly aws: Pick<Context['aws'], 'ssm'>; readonly spec: ClusterRef }

/** The stored kubeconfig; undefined while the cluster has none. Mask its key at once. */
export async function readKubeconfig({ aws, spec }: ProgressContext): Promise<string | undefined> {
  const text = await readSecret(aws.ssm, names.kubeconfig(spec.clusterName))
  return text === LOST ? undefined : text
}

/** How far the cluster has come, judged by the kubeconfig, which the first server stores at the end of its start. */
export async function readProgress({ aws, spec }: ProgressContext): Promise<StartProgress> {
  const text = await readSecret(aws.ssm, names.kubeconfig(spec.clusterName))
  if (text === undefined) return 'new'
  return text === LOST ? 'replaced' : 'started'
}

export const hasStarted = async (context: ProgressContext): Promise<boolean> =>
  (await readProgress(context)) === 'started'

/** Invalidates the kubeconfig of a cluster that has lost all servers. */
const markReplaced = ({ aws, spec }: Pick<Context, 'aws' | 'spec'>): Promise<void> =>
  replaceSecret(aws.ssm, { name: names.kubeconfig(spec.clusterName), value: LOST, kmsKey: spec.kmsKey })

/** The error for a cluster without a server that has its data: an empty cluster must not take its place. */
export const lostCluster = ({ spec, changes }: ResolvedContext): UserError => {
  const { clusterName, backupTo = 's3://BUCKET/FOLDER' } = spec
  const { causes, remedy } = sourceFor(spec).wording.lost()
  const message = `${clusterName} no longer has a server with its data. ${changes.view.isProtected ? 'Its' : 'The cluster has expired, or its'} servers ${causes}`
  const backups = `${backupTo.replace(/\/$/, '')}/${clusterName}`
  return new UserError(message, {
    code: 'cluster-lost',
    hint: `${remedy} Go on only if the data is really gone. To restore a backup under this name, run ${creatingStep('cluster', { 'restore-from': backups, isolate: false })}. To discard the cluster and its volumes and start an empty one, run ${step('teardown', changes.view.isProtected ? { protect: false } : {})} first.`,
  })
}

/**
 * The validated values of the stored kubeconfig, with the key masked; undefined while the cluster has none.
 * @throws UserError if the parameter holds something else
 */
export async function readApiAddress(
  reach: ProgressContext,
  log: Pick<Log, 'secret'>,
): Promise<ApiAddress | undefined> {
  const text = await readKubeconfig(reach)
  if (!text) return undefined
  try {
    const api = parseKubeconfig(text)
    log.secret(toBase64(api.key))
    return api
  } catch (error) {
    const message = `the kubeconfig in ${names.kubeconfig(reach.spec.clusterName)} was rejected: ${messageOf(error)}`
    throw new UserError(message, {
      code: 'kubeconfig-invalid',
      hint: `RKE2 did not write this kubeconfig.${advice({ aws: ' Find out who changed the parameter (aws ssm get-parameter-history).', local: '' })} To restore the kubeconfig from a server, run ${step('cluster')}.`,
    })
  }
}

/** A restore onto a cluster that has run before replaces that cluster. */
export async function markIfReplaced(context: ResolvedContext): Promise<void> {
  if (context.changes.progress === 'started') await markReplaced(context)
}
