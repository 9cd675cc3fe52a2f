import { refusalLines, refusalOf } from '../../decisions/failures/refusals.ts'
import { schedulingAdvice } from '../../decisions/failures/scheduling.ts'
import type { Obstacle } from '../../platform/nodes/collect-pods.ts'
import { advice } from '../../runtime/advice.ts'
import { settingOf } from '../../runtime/next-step.ts'

interface Explanation {
  readonly title: string
  readonly details: readonly string[]
  /** The obstacle is listed, but not named as a cause. */
  readonly mayBeFine?: boolean
}

/** What is wrong with each object and what to change, leaving out obstacles that have cleared by themselves. */
export const explainObstacles = (obstacles: readonly Obstacle[]): Explanation[] =>
  obstacles
    .filter(({ state, message }) => !(state === 'overcome' && refusalOf(message).mayPass))
    .map((obstacle) => {
      const { kind, namespace, name } = obstacle
      const { title, details, ...rest } = explain(obstacle)
      return {
        ...rest,
        title: `${kind} ${namespace ? `${namespace}/` : ''}${name} ${title}`,
        details: details.filter(Boolean),
      }
    })

function explain(obstacle: Obstacle): Explanation {
  const { kind, state, message } = obstacle
  switch (kind) {
    case 'Node':
      return { title: `is unhealthy (${state})`, details: [message] }
    case 'Pod':
      return { title: 'was deleted before it found a node', details: [message, ...schedulingAdvice(message)] }
    case 'Service':
      return { title: 'has no external address', details: [message, serviceAdvice(obstacle)] }
    case 'PersistentVolumeClaim':
      return explainClaim(obstacle)
    case 'Ingress':
      return explainIngress(obstacle)
    default:
      return explainRefusal(obstacle)
  }
}

function explainRefusal({ state, message }: Obstacle): Explanation {
  const { rule, next = '' } = refusalOf(message)
  return {
    title: `${state === 'refused' ? 'can’t create pods' : 'could not create pods earlier'} (${rule})`,
    details: [
      ...refusalLines(message),
      next,
      state === 'overcome' ? 'It has created a pod since, perhaps after a rollback.' : '',
    ],
  }
}

function serviceAdvice({ className, message }: Obstacle): string {
  if (className) return `Remove spec.loadBalancerClass, or check the controller for ${className}.`
  // A controller has picked up the Service, and its message says more than we know.
  if (/^\w*LoadBalancer\w*:/.test(message)) return ''
  return advice({
    aws: `On AWS, type: LoadBalancer needs a cluster that was created with ${settingOf('cloud-provider', 'aws')}. Otherwise set spec.type to ClusterIP or NodePort.`,
    local:
      'If it asks for a certain address, as with spec.loadBalancerIP, remove that. Otherwise set spec.type to ClusterIP or NodePort.',
  })
}

const chooseClass = (field: string, classes: readonly string[], provider: string) =>
  classes.length
    ? `Set ${field} to a class that exists: ${classes.join(', ')}.`
    : `The cluster has no class at all. Install ${provider}.`

function explainClaim({ state, message, className, classes }: Obstacle): Explanation {
  if (state === 'Pending' && classes && !classes.includes(className))
    return {
      title: `is Pending (no StorageClass ${className || 'is set'})`,
      details: [message, chooseClass('spec.storageClassName', classes, 'a storage provisioner')],
    }
  const next = message.startsWith('WaitForFirstConsumer:')
    ? 'It is bound only when a pod mounts it, and helm --wait waits for that.'
    : ''
  return { title: `is ${state}`, details: [message, next] }
}

function explainIngress({ message, className, classes }: Obstacle): Explanation {
  // RKE2's controllers also serve an Ingress that names no class.
  if (classes && (className ? !classes.includes(className) : !classes.length))
    return {
      title: `has no address (no IngressClass ${className || 'exists'})`,
      details: [message, chooseClass('spec.ingressClassName', classes, 'an ingress controller')],
    }
  return {
    title: 'has no address',
    details: [message, 'It may work anyway: not every controller publishes one.'],
    mayBeFine: true,
  }
}
