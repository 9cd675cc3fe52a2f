import type { Finding } from '../src/actions/verify-ha/report/report.ts'
import { type LiveCluster, withLiveCluster } from './live-cluster.ts'
import { lastLines } from './measure-action.ts'
import { deployShop, SHOP_URL } from './shop.ts'

// The two differ in Cilium too.
const [OLD, NEW] = ['v1.35.4+rke2r1', 'v1.36.6+rke2r1']
const UPGRADE = { 'rke2-version': NEW, probe: SHOP_URL, profile: 'quick' }

const figuresOf = (cluster: LiveCluster) =>
  cluster.report().findings.find(({ change }) => change)?.figures ?? []

/** Upgrades 3 servers and 3 agents with an application. @returns the figures of the report */
export const measureUpgrade = (dist: string, flags: readonly string[]): Promise<Finding['figures']> =>
  withLiveCluster(
    { dist, flags, inputs: { servers: 3, agents: 3, 'rke2-version': OLD } },
    async (cluster) => {
      await deployShop(cluster)
      const { seconds } = await cluster.run('upgrade', UPGRADE)
      return [...figuresOf(cluster), { name: 'whole run', value: seconds, unit: 's' }]
    },
  )

interface Sabotage {
  readonly name: string
  /** What the error has to say. */
  readonly named: RegExp
  /** How many nodes have the new version when it has stopped. */
  readonly upgraded: number
  set(cluster: LiveCluster, isBroken: boolean): Promise<unknown>
}

const onAll = async ({ names, shell }: LiveCluster, role: 'server' | 'agent', command: string) =>
  Promise.all((await names(role)).map((name) => shell(name, command)))

/** A command that writes a file, or deletes it. */
const file = (path: string, text: string | false) =>
  text ? `mkdir -p "$(dirname ${path})"; echo '${text}' >${path}` : `rm ${path}`

const DOWNLOADS = '/var/lib/rke2-action/artifacts'

/** In the order in which one upgrade meets them. */
const SABOTAGES: readonly Sabotage[] = [
  {
    // One that is full before would already fail the check `disk`.
    name: 'a disk that the download fills',
    named: /bench-agent-2\b.*(disk is full|No space left|GB free)/s,
    upgraded: 0,
    set: ({ shell }, isBroken) =>
      shell('bench-agent-2', `${isBroken ? 'mount -t tmpfs -o size=64k small' : 'umount'} ${DOWNLOADS}`),
  },
  {
    name: 'a new Cilium that crashes',
    named: /Cilium runs on \d of 5 nodes.*bench-agent-2.*WireGuard.*upgrade stopped at bench-server/s,
    upgraded: 1,
    set: ({ shell }, isBroken) =>
      shell('bench-agent-2', file('/run/modprobe.d/bench.conf', isBroken && 'blacklist wireguard')),
  },
  {
    name: 'a server that does not come back',
    named: /(bench-server-\d) can’t join.*yaml.*upgrade stopped at \1/s,
    upgraded: 1,
    set: (cluster, isBroken) =>
      onAll(cluster, 'server', file('/etc/rancher/rke2/config.yaml.d/bench.yaml', isBroken && 'debug: [')),
  },
  {
    name: 'a PodDisruptionBudget that blocks',
    named: /default\/shop-.*disruption budget.*upgrade stopped at bench-agent-1/s,
    upgraded: 3,
    set: ({ kubectl }, isBroken) =>
      kubectl(`patch pdb shop --type=merge -p '{"spec":{"minAvailable":${isBroken ? 2 : 1}}}'`),
  },
]

export interface Stop {
  readonly name: string
  readonly log: string
  /** What was not as it should be. */
  readonly faults: readonly string[]
}

/** Stops one upgrade of 3 servers and 2 agents by each sabotage, removes the cause, and continues. @throws Error unless it ends healthy */
export function sabotageUpgrade(dist: string, report: (stop: Stop) => void): Promise<void> {
  const inputs = { servers: 3, agents: 2, wireguard: 'true', 'rke2-version': OLD }
  return withLiveCluster({ dist, inputs }, async (cluster) => {
    await deployShop(cluster)
    for (const sabotage of SABOTAGES) {
      await sabotage.set(cluster, true)
      report(await runInto(cluster, sabotage))
      await sabotage.set(cluster, false)
      await onAll(
        cluster,
        'server',
        `timeout 90 sh -c 'until systemctl is-active -q rke2-server; do sleep 1; done'`,
      )
    }
    await cluster.run('upgrade', UPGRADE)
  })
}

async function runInto(cluster: LiveCluster, { name, named, upgraded }: Sabotage): Promise<Stop> {
  const ended = await cluster.start('upgrade', { ...UPGRADE, timeout: '45s' }).ended
  const log = lastLines(ended, 4).replaceAll('%0A', '\n')
  const nodes = await cluster.kubectl('get nodes')
  const address = await cluster.kubectl(`get service shop -o 'jsonpath={.spec.clusterIP}'`)
  const works = (call: Promise<unknown>) =>
    call.then(
      () => true,
      () => false,
    )
  const holds = {
    'it fails': ended.code === 1,
    'the cause is named': named.test(log),
    [`${upgraded} nodes are upgraded`]: nodes.split(NEW).length - 1 === upgraded,
    'no node stays cordoned': !nodes.includes('SchedulingDisabled'),
    'the API accepts writes': await works(
      cluster.kubectl(`annotate --overwrite service shop 'after=${name}'`),
    ),
    'the application answers': await works(
      cluster.shell('bench-agent-1', `curl -fsm 5 http://${address.trim()}/healthz`),
    ),
  }
  return { name, log, faults: Object.keys(holds).filter((claim) => !holds[claim]) }
}
