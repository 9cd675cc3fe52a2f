import { refusalOf } from '../../simulator/account/node-role.ts'
import type { Account } from '../../simulator/account/open-account.ts'
import { datastoreOf } from '../../simulator/nodes/kubernetes.ts'
import { observe, type SeenMachine } from '../../simulator/observe.ts'

function* ofMachine({ world }: Account, machine: SeenMachine, cluster: string): Iterable<string> {
  const { instanceId, name, role, backup, isReady } = machine
  if (!isReady) yield `${name} is not ready`
  const Name = `/rke2-action/${cluster}/agent-token`
  if (refusalOf(world, instanceId, 'ssm:GetParameter', { Name })) yield `${name} can’t read its token`
  if (role !== 'server' || !backup?.everySeconds) return
  if (!mayBackUp(world, instanceId, backup)) yield `backups: ${name} may not use the bucket`
}

function mayBackUp(world: Account['world'], instanceId: string, { bucket, folder }): boolean {
  const role =
    world.registrations.get(instanceId)?.activation?.iamRole ?? world.instances.get(instanceId)?.profileName
  const policies = world.roles.get(role?.split('/').at(-1) ?? '')?.inline.values() ?? []
  return [...policies].some((policy) => policy.includes(`:::${bucket}/${folder}/*`))
}

function* ofBalancer({ world }: Account, servers: readonly SeenMachine[], cluster: string, endpoint = '') {
  const isOwn = (id: string) => world.tags.get(id)?.['rke2-action:cluster'] === cluster
  const groups = [...world.securityGroups.values()].filter(({ id }) => isOwn(id))
  for (const { name, rules } of groups)
    if (!rules.some(({ direction }) => direction === 'ingress')) yield `${name} has no rules`
  if (!groups.some(({ name }) => name.endsWith('-balancer'))) return
  const balancer = [...world.loadBalancers.values()].find(({ arn }) => isOwn(arn))
  if (!balancer) return yield 'there is no load balancer'
  if (endpoint && !endpoint.includes(balancer.dnsName)) yield 'the kubeconfig has another address'
  for (const { name, config } of servers)
    if (config && !String(config['tls-san']).includes(balancer.dnsName))
      yield `the certificate of ${name} lacks the load balancer`
  yield* ofTargets(world, isOwn)
}

function* ofTargets(world: Account['world'], isOwn: (id: string) => boolean) {
  if ([...world.listeners.keys()].filter(isOwn).length < 2) yield 'a listener is missing'
  for (const { arn, name, targets } of world.targetGroups.values())
    if (isOwn(arn) && ![...targets.values()].some(({ drainsUntil }) => !drainsUntil))
      yield `${name} has no targets`
}

/** What of a cluster does not work, as the account and its machines show it. */
export function brokenParts(account: Account, cluster: string): string[] {
  const { machines, trusted } = observe(account)
  const own = machines.filter((one) => one.cluster === cluster)
  const servers = own.filter(({ role }) => role === 'server')
  const [datastore] = servers.flatMap(
    ({ instanceId }) => datastoreOf(account.fleet, account.fleet.machines[instanceId]) ?? [],
  )
  if (!datastore) return ['no server has data']
  const read = (name: string) => {
    const path = `/rke2-action/${cluster}/${name}`
    return account.world.parameters.has(path) ? account.readParameter(path) : undefined
  }
  const describe = (name: string, isRight: boolean) =>
    isRight ? [] : [`the ${name} is ${read(name) === undefined ? 'missing' : 'wrong'}`]
  return [
    ...describe('token', read('token') === datastore.token),
    ...describe(
      'agent-token',
      (read('agent-token') ?? datastore.token) === (datastore.agentToken ?? datastore.token),
    ),
    ...describe('kubeconfig', trusted[cluster] === datastore.ca),
    ...own.flatMap((machine) => [...ofMachine(account, machine, cluster)]),
    ...ofBalancer(account, servers, cluster, read('kubeconfig')),
  ]
}
