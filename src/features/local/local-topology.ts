import { print } from '../../entry/cli/output.ts'
import { awsClients } from '../../platform/aws/clients.ts'
import { inviteMachines } from '../own-machines/definition.ts'
import { type LocalRun, runStep, type Stage } from './local-step.ts'
import { FLOATING_ADDRESS, joinOwnMachines, startTailnet } from './own-machines.ts'

/** Small machines only draw a warning, because all of them share this host's memory and disk. */
const ON_SITE = { 'small-machines': 'warn' }

/** The settings of a cluster outside EC2. Starts the tailnet that `topology: edge` needs. */
export async function settingsOnSite({ options, cloud, call }: Stage): Promise<Record<string, string>> {
  const { topology } = options
  if (topology === 'datacenter') {
    print(call, 'Drills can power off these sandboxes. On your real machines, such drills are skipped.')
    return { ...ON_SITE, topology, 'balancer-address': FLOATING_ADDRESS, drills: 'lose-balancer' }
  }
  const { endpoint, region } = cloud.ready
  const tailnet = await startTailnet({ endpoint, ssm: awsClients(region).ssm })
  print(
    call,
    tailnet.isReal
      ? 'Tailscale connects the machines, with Headscale as its control server.'
      : 'A plain tunnel connects the machines, without encryption.',
  )
  // The drill stops tailscaled, which a plain tunnel doesn't have. On the light engine a minute's outage is too short, as its clock runs faster.
  const canLoseLink = tailnet.isReal && !/^the light engine/.test(cloud.ready.controlPlane)
  return { ...ON_SITE, topology, ...tailnet.settings, drills: canLoseLink ? 'lose-link' : 'none' }
}

/** Creates machines outside EC2, and joins them to the cluster before it is created. */
export async function inviteOwnMachines(
  stage: Stage,
  settings: Readonly<Record<string, string>>,
): Promise<LocalRun> {
  const { options, cloud, call } = stage
  const { name, servers, agents, topology } = options
  const balancers = topology === 'datacenter' ? 2 : 0
  const key = settings['tailscale-key']
  const run = await runStep(stage, inviteMachines, {
    'cluster-name': name,
    topology,
    ...(key ? { 'tailscale-key': key } : {}),
    servers: String(servers),
    agents: String(agents),
  })
  if (!run.ending.failed) {
    print(call, `\n${servers + agents + balancers} machines run these scripts to join\n`)
    const { endpoint, region } = cloud.ready
    const { ssm } = awsClients(region)
    await joinOwnMachines({ endpoint, ssm }, name, { server: servers, agent: agents, balancer: balancers })
  }
  return run
}
