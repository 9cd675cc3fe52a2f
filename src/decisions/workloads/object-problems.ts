import { advice } from '../../runtime/advice.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { eventsOf, ownerOf, pathOf } from './look-up.ts'
import { listNames, type Problem, type Scene, shortenMessage } from './problem.ts'
import { refusalLines, refusalOf } from './refusals.ts'
import { isComplete, type Service } from './snapshot.ts'

export const nodeProblems = ({ nodes }: Scene): Problem[] =>
  nodes
    .filter(({ faults }) => faults.length)
    .map(({ name, faults, message }) => ({
      kind: 'node',
      title: `Node ${name} is unhealthy (${faults.join(', ')})`,
      details: [message],
    }))

/** From events, which outlast an owner that Helm has deleted or rolled back. */
export function refusalProblems(scene: Scene): Problem[] {
  const last = new Map(
    scene.events.toReversed().flatMap((one) => (one.reason === 'FailedCreate' ? [[one.uid, one]] : [])),
  )
  return [...last.values()].toReversed().flatMap((event): Problem[] => {
    const createdAt = eventsOf(scene, event).find(({ reason }) => reason === 'SuccessfulCreate')?.lastAt ?? -1
    // A quota admits one replica and refuses the next within the same second.
    const isRefused =
      createdAt <= event.lastAt && scene.owners.some(({ uid, lacksPods }) => uid === event.uid && lacksPods)
    const isOvercome = !isRefused && createdAt >= event.lastAt
    const { rule, next = '', mayPass } = refusalOf(event.message)
    if (isOvercome && mayPass) return []
    return [
      {
        kind: isRefused ? (rule === 'webhook failed' ? 'symptom' : 'refused') : 'deleted',
        title: `${event.kind} ${pathOf(event)} ${isRefused ? 'can’t create pods' : 'could not create pods earlier'} (${rule})`,
        details: [
          ...refusalLines(event.message),
          next,
          isOvercome ? 'It has created a pod since, perhaps after a rollback.' : '',
        ],
      },
    ]
  })
}

export const chooseClass = (field: string, classes: readonly string[], provider: string): string =>
  classes.length
    ? `Set ${field} to a class that exists: ${listNames(classes)}.`
    : `The cluster has no class at all. Install ${provider}.`

/** Claims that are not bound, with the pods that wait for them. */
export const claimProblems = (scene: Scene): Problem[] =>
  scene.claims.flatMap((claim): Problem[] => {
    const { phase, className, namespace, name } = claim
    if (phase === 'Bound') return []
    const title = `PersistentVolumeClaim ${pathOf(claim)} is ${phase}`
    const users = scene.pods
      .filter((pod) => pod.namespace === namespace && pod.claims.includes(name))
      .map(ownerOf)
    const problem = (why: string, ...details: string[]): Problem[] => [
      {
        kind: users.length ? 'cannot-start' : 'symptom',
        title: `${title}${why && ` (${why})`}`,
        details: [...details, users.length ? `Waiting for it: ${listNames(users)}.` : ''],
      },
    ]
    if (isComplete(scene, 'storageClasses') && !scene.storageClasses.includes(className))
      return problem(
        `no StorageClass ${className || 'is set'}`,
        chooseClass('spec.storageClassName', scene.storageClasses, 'a storage provisioner'),
      )
    const { message } = eventsOf(scene, claim).find(({ isWarning }) => isWarning) ?? {}
    if (message)
      return problem(
        '',
        shortenMessage(message),
        /ReadWriteOnce|access mode/i.test(message)
          ? 'Set accessModes: [ReadWriteOnce]. Pods on one node can share such a volume.'
          : '',
      )
    return users.length || !scene.failedReleases.includes(namespace)
      ? []
      : problem('no pod mounts it', 'It is bound only when a pod mounts it, and helm --wait waits for that.')
  })

/** Services of type LoadBalancer without an address. */
export const addressProblems = (scene: Scene): Problem[] =>
  scene.services
    .filter(({ type, addresses }) => type === 'LoadBalancer' && !addresses.length)
    .map((service) => {
      const warning = eventsOf(scene, service).find(({ isWarning }) => isWarning)
      return {
        kind: 'route',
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
        local:
          'If it asks for a certain address, as with spec.loadBalancerIP, remove that. Otherwise set spec.type to ClusterIP or NodePort.',
      })
