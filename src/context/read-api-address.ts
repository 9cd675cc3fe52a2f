import { type ApiAddress, parseKubeconfig, toBase64 } from '../decisions/state/kubeconfig.ts'
import { names } from '../decisions/state/names.ts'
import { messageOf, UserError } from '../runtime/errors.ts'
import type { Log } from '../runtime/log.ts'
import { step } from '../runtime/next-step.ts'
import { readKubeconfig } from './progress.ts'

/**
 * The validated values of the stored kubeconfig, with the key masked; undefined while the cluster has none.
 * @throws UserError if the parameter holds something else
 */
export async function readApiAddress(
  reach: Parameters<typeof readKubeconfig>[0],
  log: Pick<Log, 'secret'>,
): Promise<ApiAddress | undefined> {
  const text = await readKubeconfig(reach)
  if (!text) return undefined
  try {
    const api = parseKubeconfig(text)
    log.secret(toBase64(api.key))
    return api
  } catch (error) {
    throw new UserError(
      `the kubeconfig in ${names.kubeconfig(reach.spec.clusterName)} was rejected: ${messageOf(error)}`,
      {
        code: 'kubeconfig-invalid',
        hint: `RKE2 did not write this kubeconfig. Find out who changed the parameter (aws ssm get-parameter-history). To restore the kubeconfig from a server, run ${step('cluster')}.`,
      },
    )
  }
}
