import { advice } from '../../runtime/advice.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { eventsOf, pathOf } from './look-up.ts'
import { type DiagnosisInput, type Problem, type Standing, shortenMessage } from './problem.ts'
import { refusalLines, refusalOf } from './refusals.ts'
import { findFailedRelease, isRolledBack } from './releases.ts'
import type { Event, Service } from './snapshot.ts'

/** A drill heals what it breaks, so the cluster no longer shows why it failed. */
export const verdictProblems = ({ verdict }: DiagnosisInput): Problem[] =>
  verdict
    ? [
        {
          kind: 'verdict',
          standing: 'cause',
          about: [],
          title: 'The verification failed',
          details: verdict.split('\n'),
        },
      ]
    : []

export const nodeProblems = ({ nodes }: DiagnosisInput): Problem[] =>
  nodes
    .filter(({ faults }) => faults.length)
    .map(({ name, faults, message }) => ({
      kind: 'node',
      standing: 'cause',
      about: [{ kind: 'Node', namespace: '', name }],
      title: `Node ${name} is unhealthy (${faults.join(', ')})`,
      details: [message],
    }))

/** From events, which outlast an owner that Helm has deleted or rolled back. */
export function refusalProblems(input: DiagnosisInput): Problem[] {
  const last = new Map(
    input.events.toReversed().flatMap((one) => (one.reason === 'FailedCreate' ? [[one.uid, one]] : [])),
  )
  return [...last.values()].toReversed().flatMap((event): Problem[] => {
    const standing = judgeRefusal(input, event)
    if (!standing) return []
    const { rule, next = '' } = refusalOf(event.message)
    const deployment = { ...event, kind: 'Deployment', name: event.name.replace(/-[^-]+$/, '') }
    return [
      {
        kind: rule === 'webhook failed' ? 'symptom' : 'refused',
        standing,
        about: event.kind === 'ReplicaSet' ? [event, deployment] : [event],
        title: `${event.kind} ${pathOf(event)} ${standing === 'cause' ? 'can’t' : 'could not'} create pods (${rule})`,
        details: [...refusalLines(event.message), next],
      },
    ]
  })
}

function judgeRefusal(input: DiagnosisInput, event: Event): Standing | undefined {
  // A namespace that is being deleted refuses every pod, and a CronJob creates none.
  if (event.kind === 'CronJob' || /being terminated/.test(event.message)) return undefined
  const createdAt = eventsOf(input, event).find(({ reason }) => reason === 'SuccessfulCreate')?.lastAt ?? -1
  const lacksPods = input.owners.some((owner) => owner.uid === event.uid && owner.lacksPods)
  // A quota admits one replica and refuses the next within the same second.
  if (createdAt <= event.lastAt && lacksPods) return 'cause'
  if (createdAt >= event.lastAt) return refusalOf(event.message).mayPass ? undefined : 'earlier'
  if (!input.history) return findFailedRelease(input, event.namespace) ? 'cause' : 'suspect'
  if (isRolledBack(input, event.namespace)) return 'rolled-back'
  // A deleted owner is explained as it was.
  return input.history.owners.some(({ uid }) => uid === event.uid) ? undefined : 'earlier'
}

export const chooseClass = (field: string, classes: readonly string[], provider: string): string =>
  classes.length
    ? `Set ${field} to a class that exists: ${listNames(classes)}.`
    : `The cluster has no class at all. Install ${provider}.`

/** Services of type LoadBalancer without an address. */
export const addressProblems = (input: DiagnosisInput): Problem[] =>
  input.services
    .filter(({ type, addresses }) => type === 'LoadBalancer' && !addresses.length)
    .map((service) => {
      const warning = eventsOf(input, service).find(({ isWarning }) => isWarning)
      return {
        kind: 'route',
        standing: 'cause',
        about: [{ ...service, kind: 'Service' }],
        title: `Service ${pathOf(service)} has no external address`,
        // A controller that has picked up the Service says more than we know.
        details: [warning ? shortenMessage(warning.message) : addressAdvice(service)],
      }
    })

const addressAdvice = ({ className }: Service) =>
  className
    ? `Remove spec.loadBalancerClass, or check the controller for ${className}.`
    : advice({
        aws: `On AWS, type: LoadBalancer needs a cluster that was created with ${settingOf('cloud-provider', 'aws')}. Otherwise set spec.type to ClusterIP or NodePort.`,
        own: 'On your own machines, type: LoadBalancer needs a controller, such as Cilium with a CiliumLoadBalancerIPPool. Otherwise set spec.type to ClusterIP or NodePort.',
        local:
          'If it asks for a certain address, as with spec.loadBalancerIP, remove that. Otherwise set spec.type to ClusterIP or NodePort.',
      })
