import { listExistingResources } from '../../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import {
  addClaim,
  addClassicService,
  addControllerService,
  addNetworkService,
  addServiceWithUsersGroup,
  addUnusedGroup,
  type Site,
  siteOfShop,
} from '../../phases/services.ts'
import { observe, UNOBSERVED } from '../../simulator/observe.ts'
import type { Play } from '../../simulator/play.ts'
import { BACKUP_KEY } from './all-listed.ts'
import type { Violation } from './turn.ts'

/** What the controllers of our own cluster may create. */
export const CREATED: Readonly<Record<string, (user: Play, site: Site) => unknown>> = {
  'classic balancer': addClassicService,
  'network balancer': addNetworkService,
  'controller’s balancer': addControllerService,
  'idle balancer with the user’s group': (user, site) =>
    addServiceWithUsersGroup(user, { ...site, targetIds: [] }),
  'unused group': addUnusedGroup,
  'detached volume': (user, site) => addClaim(user, site, 'vol-0aaaaaaaaaaaaaaa1'),
  'attached volume': (user, site) => addClaim(user, site, 'vol-0aaaaaaaaaaaaaaa2', site.instanceIds[0]),
}

export interface Controllers {
  /** Keys of `CREATED`. */
  readonly created: readonly string[]
  /** Whether the user deletes the cluster while its machines run. Otherwise their timers come first. */
  readonly isTornDown: boolean
}

/** The value of the tag `UNOBSERVED` on what a deletion may leave, if it says so. */
const IN_DOUBT = 'ours, perhaps without a proof'

/** Lets Kubernetes create resources for the cluster `shop`, if it runs in EC2. A teardown that can ask a server deletes those that it lists. */
export async function* addCreated(
  user: Play,
  { created, isTornDown }: Controllers,
): AsyncIterable<Violation> {
  const site = siteOfShop(user)
  if (!site) return
  // The rules of our nodes' group outlast the machines. One that admits a group of the user's proves nothing.
  const hasLastingProof = (name: string) => /^(classic|network)/.test(name)
  // A group of the user's would block the deletion of a VPC that was created for the cluster.
  const isShared = user.world.network.vpcs.get(site.vpcId)?.isDefault
  for (const name of created.filter((one) => isShared || !one.startsWith('idle')))
    await CREATED[name](user, { ...site, tags: { [UNOBSERVED]: hasLastingProof(name) ? name : IN_DOUBT } })
  if (!isTornDown) return
  const answers = user.machines('shop').every(({ isReady }) => isReady)
  const { exitCode, text } = await user.run('down shop --protect=false --timeout 3m')
  const left = leftIn(user).filter(({ kind, tags }) => tags[UNOBSERVED] && kind !== 'security-group')
  if (answers && (exitCode || left.length))
    yield [
      'down has failed, or left what the cluster lists',
      `${left.map(({ id }) => id).join(', ')}\n${text.slice(-900)}`,
    ]
}

const leftIn = ({ world }: Play) =>
  listExistingResources(world).filter(
    ({ id, tags, managed }) =>
      !managed && !['neighbour', 'user'].includes(tags[UNOBSERVED]) && !BACKUP_KEY.test(id),
  )

/**
 * Once the user has deleted what is protected, and all else has expired, a sweep leaves only the key of backups, and what a run has named.
 * @param printed grows with each command
 */
export async function* nothingLeft(
  user: Play,
  { printed, beforeSweep }: { printed: readonly string[]; beforeSweep: () => Promise<void> },
): AsyncIterable<Violation> {
  const { account, world, run } = user
  const isKept = ({ expiresAt }) => expiresAt >= Date.parse('9999-01-01')
  await user.turnOn()
  for (const name of new Set(
    observe(account)
      .resources.filter(isKept)
      .map(({ cluster }) => cluster),
  ))
    await run(`down ${name} --protect=false --timeout 3m`)
  await user.wait('400d')
  await beforeSweep()
  const { exitCode, text } = await run('sweep --timeout 3m')
  if (exitCode) yield ['the last sweep has failed', text.slice(-900)]
  // A listener goes with its load balancer.
  for (const { id, tags } of leftIn(user).filter(({ kind }) => kind !== 'listener')) {
    const name =
      (world.securityGroups.get(id) ?? world.loadBalancers.get(id) ?? world.targetGroups.get(id))?.name ?? id
    const naming = printed.filter((one) =>
      one.split('\n').some((line) => /not deleted/.test(line) && line.includes(name)),
    )
    if (tags[UNOBSERVED] !== IN_DOUBT)
      yield [`something is left in spite of a proof: ${tags[UNOBSERVED] ?? 'our tag'}`, id]
    else if (!naming.length) yield ['something of ours is left, and no run has named it', id]
    if (naming.some((one) => one.includes(id) && /shop.*nothing is left|teardown +nothing is left/.test(one)))
      yield ['a run says that nothing is left, and names what is', id]
  }
}
