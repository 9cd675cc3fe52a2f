import type { TeardownContext } from '../../context/teardown-context.ts'
import {
  isPersistentVolume,
  markedVolumes,
  mayRetain,
  RETAINED_TAG,
  reasonToRetain,
} from '../../decisions/state/retention.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { hasOurTag } from '../../platform/aws/leftover.ts'
import { tagResources } from '../../platform/aws/leftovers.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { ALL_OFF, askCluster } from './ask-cluster.ts'
import { resourceIds } from './kind.ts'
import type { Scope } from './scope.ts'

/** Takes the volumes that must outlive the cluster out of its deletion. Changes nothing. */
export async function withoutRetained(context: TeardownContext, scope: Scope): Promise<Scope> {
  if (context.endsWithJob || !mayRetain(context.cluster)) return scope
  // An earlier attempt has decided about the recorded ones, while the cluster could still answer.
  const volumes = scope.ours.filter((one) => isPersistentVolume(one) && !scope.record.ids.includes(one.id))
  if (!volumes.length) return scope
  const { answer, unanswered } = scope.unanswered
    ? { answer: undefined, unanswered: scope.unanswered }
    : await askCluster(context, volumes)
  const reasons = {
    retain: 'Its PersistentVolume has the reclaim policy Retain.',
    released: 'Its PersistentVolume was deleted and has left it behind, as the reclaim policy Retain does.',
    unknown: `Its reclaim policy may be Retain: the cluster could not be asked (${unanswered}).`,
  }
  const marked = markedVolumes(unanswered === ALL_OFF ? volumes : [])
  const retained = volumes.flatMap((one) => {
    const reason = reasonToRetain(one, marked.listed.includes(one.id) ? marked : answer)
    return reason ? { ...one, why: reasons[reason] } : []
  })
  return { ...scope, retained, search: { ...scope.search, except: resourceIds(retained) } }
}

/** Marks the retained volumes that have our tag, so that neither a sweep nor the next cluster of this name takes them for its own. */
export async function markRetained(context: TeardownContext, { retained = [] }: Scope): Promise<void> {
  const { aws, cluster } = context
  const ids = resourceIds(retained.filter(hasOurTag))
  if (!ids.length) return
  await tagResources(aws.ec2, ids, RETAINED_TAG).catch((cause: unknown) => {
    const update =
      awsCode(cause) === 'UnauthorizedOperation'
        ? 'Run setup and deploy the stack again, or give the role this release’s policies/kubernetes.json. '
        : ''
    throw new UserError(
      `the volumes that stay still count as part of ${cluster}, because they could not be tagged: ${firstLineOf(cause)}`,
      { code: 'volumes-not-marked', hint: `${update}Run ${step('teardown')} again.`, cause },
    )
  })
}
