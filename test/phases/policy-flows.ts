import { randomBytes } from 'node:crypto'
import { tmpdir } from 'node:os'
import { Readable } from 'node:stream'
import { AuthorizeSecurityGroupIngressCommand } from '@aws-sdk/client-ec2'
import { CreatePolicyCommand, PutRolePolicyCommand } from '@aws-sdk/client-iam'
import * as z from 'zod'
import { snapshotOf } from '../../local-cloud/src/simulated-aws/world/image.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { ensureHopLimit } from '../../src/actions/provision-nodes/ensure-hop-limit.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { repairRoles } from '../../src/actions/provision-nodes/repair-roles.ts'
import { startStopped } from '../../src/actions/provision-nodes/switch-machines.ts'
import { teardown } from '../../src/actions/teardown/teardown.ts'
import { checkContextOf } from '../../src/actions/verify-ha/checks/probes/check-context-of.ts'
import type { Context } from '../../src/context/context.ts'
import { ownerTags } from '../../src/context/ownership.ts'
import { runPhases } from '../../src/context/phase.ts'
import { releaseLeases, withLease } from '../../src/context/with-lease.ts'
import { withRuleTags } from '../../src/context/with-rule-tags.ts'
import type { PolicyRole } from '../../src/decisions/permissions/permission.ts'
import { NEVER } from '../../src/decisions/state/expiry.ts'
import { tagKeys } from '../../src/decisions/state/tags.ts'
import { findApiServers } from '../../src/features/api-access/session-process.ts'
import { configureBackups } from '../../src/features/backups/configure-backups.ts'
import { retag } from '../../src/features/changes/retag.ts'
import { uploadObject } from '../../src/features/container-images/upload-object.ts'
import { bakeImage, chooseRecipe } from '../../src/features/machine-images/create-image.ts'
import { inviteWith } from '../../src/features/own-machines/invite-machines.ts'
import { planCluster } from '../../src/features/plan/plan-cluster.ts'
import { saveCluster } from '../../src/features/saves/save-cluster.ts'
import { planScale } from '../../src/features/scale/remove-nodes.ts'
import { scaleCluster } from '../../src/features/scale/scale.ts'
import { sweep } from '../../src/features/sweep/sweep-clusters.ts'
import { writeKubeconfig } from '../../src/operations/api-access.ts'
import { reportRunningCluster } from '../../src/operations/delete-with-job.ts'
import { clusterPhases, runStart } from '../../src/operations/run-start.ts'
import { ensureProtection } from '../../src/phases/lifetime/ensure-protection.ts'
import { hold } from '../../src/phases/lifetime/hold.ts'
import { limitEgress } from '../../src/platform/aws/closed-network.ts'
import { ensureClusterBucket } from '../../src/platform/aws/cluster-bucket.ts'
import { authorizeRules } from '../../src/platform/aws/ingress-rules.ts'
import { terminateInstances } from '../../src/platform/aws/instances.ts'
import { deleteObject, headObject } from '../../src/platform/aws/s3.ts'
import { ssmRunner } from '../../src/platform/nodes/ssm-runner.ts'
import { type Clock, systemClock } from '../../src/runtime/clock.ts'
import { withStoredSettings } from '../../src/settings/settings-to-verify.ts'
import { FOREIGN, withSnapshot } from '../features/backups/fake-restore.ts'
import type { fakeCluster } from '../simulator/fake-cluster.ts'
import { AGENT_CRASH } from '../simulator/nodes/script.ts'
import { addBucket } from './add-bucket.ts'
import { addImage } from './add-image.ts'
import { addOutboundCycle, addVolume, createdByController, createdByKubernetes } from './attachments.ts'
import { makeSubnetsPrivate } from './make-subnets-private.ts'
import { removalOf, SMALLER } from './removal.ts'

type Cluster = Awaited<ReturnType<typeof fakeCluster>>

interface Flow {
  /** What is there already, made by the account's user. */
  before(cluster: Cluster): Promise<void>
  /** What the role is for. */
  run(cluster: Cluster, context: Context): Promise<void>
}

const internetFacing = ({ contextOf }: Cluster) =>
  runPhases(
    [provisionNodes],
    contextOf({ 'load-balancer': 'internet-facing', 'allowed-cidrs': ['203.0.113.0/24'] }),
  )

const BUCKET = 'https://mirror.s3.eu-west-1.amazonaws.com/rke2'

/** A VPC of the cluster's own, and another cluster in private subnets. */
async function networks({ contextOf, world }: Cluster): Promise<void> {
  await runPhases([provisionNodes], contextOf({ 'create-vpc': true }))
  makeSubnetsPrivate(world)
  await runPhases(
    [provisionNodes],
    contextOf({ 'cluster-name': 'pr-43', 'create-endpoints': true, 'artifact-url': BUCKET }),
  )
}

function addEndpoint({ network, tags }: World): void {
  const [vpcId = ''] = network.vpcs.keys()
  const id = 'vpce-0123456789abcdef0'
  network.endpoints.set(id, {
    id,
    vpcId,
    kind: 'Interface',
    service: 'com.amazonaws.eu-west-1.ssm',
    privateDns: true,
    subnetIds: [],
    groupIds: [],
    routeTableIds: [],
    interfaceIds: [],
    state: 'available',
    createdAt: 0,
    clientToken: undefined,
  })
  tags.set(id, { [tagKeys.cluster]: 'pr-42' })
}

const protectServers = async (context: Context) =>
  ensureProtection(context, (await context.nodes()).servers, NEVER)

/** The protection is set, and lifted again. */
async function protect(_: Cluster, context: Context): Promise<void> {
  await protectServers(context)
  await runPhases([provisionNodes], context)
}

const OPEN = { servers: 1, agents: 0, expose: [80], 'metadata-hop-limit': 2 }

async function restrict({ nextRun }: Cluster): Promise<void> {
  await runPhases([provisionNodes, ensureHopLimit], await nextRun({ expose: [], 'metadata-hop-limit': 1 }))
}

/** A network of the cluster's own, an endpoint, a disk that outlived its machine, and a protection that outlived the setting. */
async function withLeftovers(cluster: Cluster): Promise<void> {
  const { world, contextOf } = cluster
  await runPhases([provisionNodes], contextOf({ 'create-vpc': true }))
  await protectServers(contextOf())
  addEndpoint(world)
  addOutboundCycle(world, 'pr-42')
  addBucket(world, 'pr-42')
  addVolume(world, 'vol-0123456789abcdef0', { [tagKeys.cluster]: 'pr-42' })
}

/** Also a volume that stays, whose price is read. */
async function withDoubt(cluster: Cluster): Promise<void> {
  await withLeftovers(cluster)
  addVolume(cluster.world, 'vol-0dddddddddddddddd', { 'ebs.csi.aws.com/cluster': 'true' })
}

/** Balancers of services, each with all that it has, and a disk of a claim. */
async function withAttachments({ world, fleet, contextOf }: Cluster): Promise<void> {
  const { aws } = contextOf()
  await runPhases(clusterPhases, contextOf())
  await createdByKubernetes(aws, world, 'pr-42')
  await createdByController(aws, world, 'pr-42')
  addVolume(world, 'vol-0aaaaaaaaaaaaaaa2', { 'kubernetes.io/cluster/pr-42': 'owned' })
  for (const datastore of Object.values(fleet.datastores)) datastore.inAws = ['vol-0aaaaaaaaaaaaaaa2']
  const open = { IpProtocol: 'tcp', FromPort: 80, ToPort: 80, IpRanges: [{ CidrIp: '0.0.0.0/0' }] }
  for (const { id, name } of world.securityGroups.values())
    if (name.startsWith('k8s-elb-'))
      await aws.ec2.send(new AuthorizeSecurityGroupIngressCommand({ GroupId: id, IpPermissions: [open] }))
}

async function tearDown(_: Cluster, context: Context): Promise<void> {
  const own = teardownOf(context)
  await withLease(own, { onBusy: 'fail', timeout: 20, idleSeconds: 0 }, () => teardown(own))
}

const script = {
  name: 'long',
  body: '',
  settings: {},
  timeoutSeconds: 5,
  answer: z.object({ text: z.string() }),
}

/** Asks the balancer and the nodes, gives a script up that a machine doesn't end, cuts its power and gives it back. */
async function verify({ scripts, world }: Cluster, context: Context): Promise<void> {
  const checked = checkContextOf(context)
  const { servers } = await checked.nodes()
  await checked.balancer()
  await withStoredSettings(context, { chosen: {}, names: [] })
  // Too long for the list of invocations, even compressed, so each node is asked by itself.
  scripts['long'] = () => ({ text: randomBytes(3000).toString('hex') })
  await checked.runner.run(script, servers)
  // A machine that falls silent until it has its power back.
  scripts['long'] = () => {
    throw AGENT_CRASH
  }
  const impatient = { ...systemClock, sleep: () => Promise.reject(new Error('nobody waits any more')) }
  const { ssm } = context.aws
  const given = ssmRunner({ ssm, clock: impatient, signal: context.signal }).run(script, servers)
  const reason = await given.catch(({ message }: Error) => message)
  if (reason !== 'nobody waits any more') throw new Error(String(reason))
  if (![...world.commands.values()].at(-1)?.cancelled) throw new Error('the script goes on')
  await checked.cutPower(servers[0]?.instanceId ?? '')
  await startStopped(context)
}

/** All that a plan asks, also of a boundary and of private subnets. */
async function plans({ contextOf, world }: Cluster): Promise<void> {
  await planCluster(contextOf({ 'permissions-boundary': BOUNDARY }))
  const planned = await planCluster(contextOf({ 'vpc-id': addPrivateVpc(world) })).catch(
    ({ message }: Error) => message,
  )
  if (!String(planned).includes('can’t reach Systems Manager')) throw new Error(String(planned))
}

function addPrivateVpc({ network }: World): string {
  const id = 'vpc-0bbbbbbbbbbbbbbbb'
  const [vpc] = network.vpcs.values()
  const [subnet] = network.subnets.values()
  if (!vpc || !subnet) throw new Error('no VPC')
  network.vpcs.set(id, { ...vpc, id, isDefault: false })
  network.subnets.set('subnet-0b', { ...subnet, id: 'subnet-0b', vpcId: id, isDefault: false })
  return id
}

const BOUNDARY = 'arn:aws:iam::123456789012:policy/limit'
const NO_LIMIT = '{"Statement":{"Effect":"Allow","Action":"*","Resource":"*"}}'

const withBoundary = async ({ context }: Cluster) =>
  void (await context.aws.iam.send(
    new CreatePolicyCommand({ PolicyName: 'limit', PolicyDocument: NO_LIMIT }),
  ))

async function chainAndProof(cluster: Cluster, context: Context): Promise<void> {
  await plans(cluster)
  // A machine that has to be replaced.
  cluster.world.faults.inject({ name: 'never-registers', count: 1 })
  await runPhases(clusterPhases, context)
  await planCluster(context)
  await writeKubeconfig(context, { log: context.log, tempDirectory: tmpdir() })
  const smaller = { ...context, spec: { ...context.spec, agents: context.spec.agents - 1 }, changes: SMALLER }
  await scaleCluster(smaller, await planScale(smaller), 60)
  await loseProfile(cluster, context)
  await verify(cluster, context)
  await replaceServer(context)
  await narrow(cluster)
}

/** Another cluster loses a range. */
async function narrow({ nextRun }: Cluster): Promise<void> {
  const small = { 'cluster-name': 'pr-43', servers: 1, agents: 0, balancer: 'none' }
  for (const range of ['0.0.0.0/0', '203.0.113.0/24'])
    await runPhases([provisionNodes], await nextRun({ ...small, 'allowed-cidrs': [range] }))
}

/** Somebody deletes the servers' instance profile an hour later. */
async function loseProfile({ world }: Cluster, context: Context): Promise<void> {
  world.profiles.delete('rke2-pr-42-eu-west-1')
  await repairRoles({ ...context, clock: hoursLater(context.clock, 1) })
}

/** A server that is terminated leaves its place in the target groups. Another run takes the cluster over. */
async function replaceServer(context: Context): Promise<void> {
  const { servers } = await context.nodes()
  await terminateInstances(
    context.aws.ec2,
    servers.map(({ instanceId }) => instanceId),
  )
  await runPhases([provisionNodes], { ...context, run: RUN })
}

const RUN = { id: '9876543210-1', repository: 'acme/shop' }

/** The whole chain under a lease; then what comes of a failure with hold-on-failure, and of a cancel. */
async function deploy(cluster: Cluster, context: Context): Promise<void> {
  const { aws, clock, log, signal, spec } = context
  const own = { cluster: spec.clusterName, aws, clock, log, signal, run: RUN }
  const options = { onBusy: 'fail', timeout: 20, idleSeconds: 60 } as const
  await withLease(own, options, () => chainAndProof(cluster, context))
  await hold(context, 7200)
  await reportRunningCluster(context, { summary: async () => {} }, 'was interrupted')
  await releaseLeases(own)
}

/** What the kubeconfig action asks before it opens a session. */
async function access(_: Cluster, { aws, spec, log }: Context): Promise<void> {
  await writeKubeconfig({ aws, spec }, { log, tempDirectory: tmpdir() })
  const { running } = await findApiServers(aws, spec.clusterName)
  if (!running.length) throw new Error('no server runs')
}

const teardownOf = (context: Context) => removalOf(context, { timeout: context.spec.timeout, run: RUN })

/** As a person does: a tag on one thing of the cluster. */
async function holdByHand({ world }: Cluster, hours: number): Promise<void> {
  const id = [...world.instances.keys()][0] ?? ''
  const until = new Date(Date.now() + hours * 3_600_000).toISOString()
  world.tags.set(id, { ...world.tags.get(id), 'rke2-action:hold-until': until })
}

const hoursLater = (clock: Clock, hours: number): Clock => ({
  ...clock,
  now: () => clock.now() + hours * 3_600_000,
})

/** Machines join, one of them twice, and become a cluster. */
async function ownMachines(cluster: Cluster): Promise<void> {
  const own = { machines: 'own', 'agent-capacity-type': 'on-demand' }

  const context = cluster.contextOf(own)
  await runPhases([inviteWith({})], context)
  await cluster.join('hv-1', 'server')
  cluster.turnOff(await cluster.join('hv-2', 'agent'))
  // It was reinstalled. The activation has admitted all that it may, so another one takes its place.
  await runPhases([inviteWith({})], context)
  await cluster.join('hv-2', 'agent')
  await runPhases(clusterPhases, context)
}

/** The first image fails, and is deleted. */
async function bakeTwice({ world }: Cluster, context: Context): Promise<void> {
  world.faults.inject({ name: 'image-fails', count: 1 })
  const baking = { recipe: await chooseRecipe(context), lifetime: 7200 }
  const failure = await bakeImage(context, baking).catch((error: unknown) => error)
  if (!String(failure).includes('could not create the image')) throw failure
  await bakeImage(context, baking)
  await teardown(teardownOf(context))
}

/** An isolated restore, then the settings for backups. */
async function restoreAndBackUp(cluster: Cluster): Promise<void> {
  const { context, restore } = await cluster.restoreRun({
    ...FOREIGN,
    servers: 1,
    balancer: 'none',
    timeout: 600,
  })
  await runStart(context, { action: 'provision-nodes', restore })
  await configureBackups(cluster.contextOf({ 'backup-to': 's3://acme', tags: ['team=web'] }))
}

/** Other tags, then new rules in both directions, which get them. */
async function changeTags({ nextRun, world }: Cluster): Promise<void> {
  const context = await nextRun({ tags: ['owner=shop'] })
  await retag(context, { removed: ['team'] })
  const { id } = [...world.securityGroups.values()].find(({ name }) => name.endsWith('-nodes'))
  const rule = { protocol: 'tcp', ports: [80, 80], source: '10.0.0.0/16', description: 'web' } as const
  const tags = world.tags.get(id)
  await withRuleTags(context, tags, (own) => authorizeRules(context.aws.ec2, id, [rule], own))
  await withRuleTags(context, tags, (own) => limitEgress(context.aws.ec2, id, rule.source, own))
}

const KEY = 'arn:aws:kms:eu-west-1:123456789012:key/1234abcd'

/** A cluster with a key. The second backup reads the key of backups that the first one has stored. */
async function withKey({ contextOf }: Cluster): Promise<void> {
  const settings = { servers: 1, agents: 0, balancer: 'none', timeout: 600, 'kms-key': KEY }
  await runPhases(clusterPhases, contextOf(settings))
  for (const _ of [1, 2]) await configureBackups(contextOf({ ...settings, 'backup-to': 's3://acme' }))
}

const ON_DEMAND = { servers: 1, agents: 0, timeout: 600 }

/** The first save fails, and is deleted. */
async function saveTwice({ world, nextRun }: Cluster): Promise<void> {
  world.faults.inject({ name: 'image-fails', count: 1 })
  const context = await nextRun(ON_DEMAND)
  const request = { name: 'shop', lifetime: 3600 }
  const failure = await saveCluster(context, request).catch((error: unknown) => error)
  if (!String(failure).includes('could not create the image')) throw failure
  await saveCluster(context, request)
}

/** What `load` asks of S3. */
async function useBucket(_: Cluster, context: Context): Promise<void> {
  const created = await ensureClusterBucket(context, 'pr-42', await ownerTags(context))
  if ('refused' in created) throw new Error(created.refused)
  const archive = { ...created.folder, key: `${created.folder.key}/a.tar` }
  await headObject(context, archive)
  await uploadObject(context, archive, Readable.from([Buffer.from('image')]))
  await headObject(context, archive)
  await deleteObject(context, archive)
}

/** What each role is taken on for, at its fullest: every call that the actions may make under it. */
export const flows: Readonly<Record<PolicyRole, Flow>> = {
  deploy: { before: withBoundary, run: deploy },
  network: { before: async () => {}, run: networks },
  backup: { before: async (cluster) => void (await withSnapshot(cluster)), run: restoreAndBackUp },
  access: { before: ({ contextOf }) => runPhases(clusterPhases, contextOf({ 'kms-key': KEY })), run: access },
  verify: { before: internetFacing, run: verify },
  teardown: { before: withDoubt, run: tearDown },
  kubernetes: { before: withAttachments, run: tearDown },
  'own-machines': { before: async () => {}, run: ownMachines },
  images: { before: async () => {}, run: useBucket },
  protect: { before: ({ context }) => runPhases([provisionNodes], context), run: protect },
  restrict: {
    before: async ({ nextRun }) => runPhases([provisionNodes], await nextRun(OPEN)),
    run: restrict,
  },
  tags: {
    before: async ({ nextRun }) => runPhases([provisionNodes], await nextRun({ tags: ['team=web'] })),
    run: changeTags,
  },
  bake: { before: async () => {}, run: bakeTwice },
  save: { before: async ({ nextRun }) => runPhases(clusterPhases, await nextRun(ON_DEMAND)), run: saveTwice },
  kms: { before: async (cluster) => void (await withSnapshot(cluster)), run: withKey },
  sweep: {
    before: async (cluster) => {
      await withLeftovers(cluster)
      await holdByHand(cluster, 2)
      const second = { RoleName: 'rke2-pr-42-eu-west-1', PolicyName: 'second', PolicyDocument: NO_LIMIT }
      await cluster.context.aws.iam.send(new PutRolePolicyCommand(second))
      addImage(cluster.world, { left: -1 })
      const { images, tags } = cluster.world
      const saved = images.get(addImage(cluster.world, {}))
      for (const id of saved ? [saved.id, ...saved.disks.map((disk) => snapshotOf(saved, disk))] : [])
        tags.set(id, { [tagKeys.saved]: 'shop/20200101T000000Z-demo' })
    },
    run: async (_, context) => {
      await sweep({ ...teardownOf(context), clock: hoursLater(context.clock, 1) })
      const { failures } = await sweep({ ...teardownOf(context), clock: hoursLater(context.clock, 5) })
      if (failures.length) throw failures[0]
    },
  },
}
