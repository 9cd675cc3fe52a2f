import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { describeError, UserError } from '../../src/kit/errors.ts'
import { surviveLostOutput } from '../../src/kit/lost-output.ts'
import type { FaultSettings } from './fault-options.ts'
import { type Flags, HELP, readFlags } from './flags.ts'
import { assertLinux } from './launcher/assert-linux.ts'
import { checkDisk, planDisks } from './launcher/check-disk.ts'
import { checkMemory } from './launcher/check-memory.ts'
import { releaseHostResources } from './launcher/host-resources.ts'
import { type Artifacts, isGenuine, openArtifacts } from './launcher/releases/open-artifacts.ts'
import { start } from './launcher/start.ts'
import { defaultBase, removeLeftovers } from './launcher/state-directory.ts'
import { releaseUplink } from './launcher/uplink.ts'
import { releasesFrom } from './releases.ts'
import { ensureTools } from './tools/ensure-tools.ts'
import { buildBinaries } from './tools/kubernetes/build-binaries.ts'
import { ensureControlPlane } from './tools/kubernetes/ensure-control-plane.ts'
import { ensureKubernetesClients } from './tools/kubernetes-clients.ts'
import { onPath } from './tools/on-path.ts'
import { buildTailscale } from './tools/tailnet/build-tailscale.ts'

// A genuine RKE2 includes its own control plane.
const GENUINE_CONTROL_PLANE = {
  controlPlane: 'light',
  kubernetes: {},
  description: "the genuine RKE2's own",
} as const

const log = (line: string) => console.error(line)
const print = (line: string) => console.log(line)

const program = realpathSync(process.argv[1] ?? '')

/** The subcommands. */
const COMMANDS: Readonly<Record<string, (args: string[]) => unknown>> = {
  // Loaded on demand: the launcher process stays small.
  'run-cloud': async ([settings = '']) => (await import('./run-cloud.ts')).runCloud(program, settings),
  start: (args) => startWith(readFlags(args)),
  'set-up': (args) => ensureTools(print, readFlags(args).topology),
  'build-kubernetes': (args) => buildKubernetes(readFlags(args)),
  'build-tailscale': async () =>
    print(`Tailscale is in ${await buildTailscale(print)}; --topology edge uses it from now on`),
  clean: (args) => clean(readFlags(args)),
}

async function run(): Promise<void> {
  const [name = '', ...args] = process.argv.slice(2)
  const command = COMMANDS[name]
  if (!command) throw new UserError(name ? `unknown command: ${name}\n\n${HELP}` : HELP)
  await command(args)
}

async function startWith(flags: Flags): Promise<void> {
  assertLinux()
  const { port, speed, region, state: base, 'stop-with-stdin': stopWithStdin } = flags
  const faults = await readFaults(flags)
  const artifacts = await openRelease(flags)
  const ssmAgent = await genuineAgent(flags['ssm-agent'])
  const userPolicy = await iamPolicy(flags['iam-policy'])
  const choice = { choice: flags['control-plane'], named: flags.kubernetes }
  const genuine = artifacts !== undefined && isGenuine(artifacts)
  if (genuine && (choice.choice !== 'auto' || choice.named !== undefined))
    log('--control-plane and --kubernetes have no effect: a genuine RKE2 includes its own control plane')
  const setup = genuine
    ? GENUINE_CONTROL_PLANE
    : await ensureControlPlane({ ...choice, releases: releasesFrom(flags['rke2-version']) }, log)
  const hasStandIn = !artifacts?.releases.every(({ rke2 }) => rke2 === 'genuine')
  const tools = ensureTools(log, flags.topology, { hasStandIn })
  await start({
    program,
    base,
    port,
    speed,
    region,
    stopWithStdin,
    artifacts,
    fetchRelease: await releaseFetcher(flags, artifacts),
    hasUplink: flags.internet,
    diskBytes: genuine ? await planMachines(flags, artifacts) : undefined,
    kubectl:
      tools.kubectl ||
      (onPath('kubectl') ?? (flags.kubectl ? ensureKubernetesClients(log).kubectl : 'kubectl')),
    ssmAgent,
    tools,
    setup,
    faults,
    userPolicy,
    isNewAccount: flags.account === 'new',
    realCluster: flags['real-cluster'],
  })
}

async function buildKubernetes({ version, kubelet }: Flags): Promise<void> {
  const built = await buildBinaries(version, print, kubelet ? ['kubelet'] : [])
  print(`Kubernetes ${built.version} is in ${built.directory}; the local cloud uses it from now on`)
}

function clean({ state }: Flags): void {
  releaseUplink()
  releaseHostResources()
  for (const directory of removeLeftovers(state ?? defaultBase(process.env))) print(`removed ${directory}`)
}

/**
 * Checks that this machine has the memory and disk for a genuine cluster.
 * @returns the size of each disk in bytes, if the size of the cluster is known
 */
async function planMachines({ servers, agents }: Flags, artifacts: Artifacts): Promise<number | undefined> {
  const nodes = { servers: servers ?? 3, agents }
  checkMemory(nodes)
  if (servers !== undefined) return planDisks(nodes, artifacts)
  await checkDisk(nodes, artifacts)
  return undefined
}

const sourcesOf = (flags: Pick<Flags, 'channel-url' | 'artifact-url'>) => ({
  channelUrl: flags['channel-url'],
  artifactUrl: flags['artifact-url'],
})

/** Downloads further releases from where the first one came; undefined if that is a directory or the URL of one release. */
async function releaseFetcher(flags: Flags, artifacts: Artifacts | undefined) {
  const [first] = artifacts?.releases ?? []
  if (flags.rke2 === undefined || !first) return undefined
  const { chooseVersion, isLocation } = await import('./launcher/releases/choose-release.ts')
  if (isLocation(flags.rke2)) return undefined
  return (requested: string) =>
    requested === flags.rke2 ? Promise.resolve(first) : chooseVersion(requested, sourcesOf(flags), log)
}

/** The module that resolves versions is loaded on demand. */
async function openRelease({ rke2, artifacts, ...flags }: Flags): Promise<Artifacts | undefined> {
  const sources = sourcesOf(flags)
  if (rke2 !== undefined && artifacts !== undefined)
    throw new UserError('--rke2 and --artifacts can’t be combined', { hint: 'Remove one of them.' })
  if (rke2 === undefined && (sources.channelUrl ?? sources.artifactUrl))
    throw new UserError('--channel-url and --artifact-url have no effect without --rke2', {
      hint: 'Add --rke2, or a version or a channel: --rke2 v1.35.',
    })
  if (rke2 === undefined) return artifacts === undefined ? undefined : openArtifacts(artifacts, log)
  const { chooseRelease } = await import('./launcher/releases/choose-release.ts')
  return chooseRelease(rke2, sources, log)
}

/** Loaded on demand, because it needs the list of all operations. @throws UserError */
async function readFaults(flags: Flags): Promise<FaultSettings> {
  const { fault, faults, 'fault-seed': seed, throttling } = flags
  if (!fault.length && [faults, seed, throttling].every((flag) => flag === undefined))
    return { faults: [], throttling: 'off' }
  const { readFaultFlags } = await import('./fault-options.ts')
  return readFaultFlags({ fault, faults, 'fault-seed': seed, throttling })
}

/**
 * Checks the genuine SSM agent's programs before anything is started.
 * @throws UserError
 */
async function genuineAgent(directory: string | undefined): Promise<string> {
  if (directory === undefined) return ''
  const { findGenuineAgent } = await import('./machines/agent/genuine-agent.ts')
  await findGenuineAgent(resolve(directory), process.arch)
  return resolve(directory)
}

/** Reads the IAM policy. The parser is loaded on demand. @throws UserError */
async function iamPolicy(file: string | undefined): Promise<string | undefined> {
  if (file === undefined) return undefined
  const { readIamPolicy } = await import('./read-iam-policy.ts')
  return readIamPolicy(file)
}

// The terminal may close, and `| head` ends after the line that says that it is ready.
surviveLostOutput()
try {
  await run()
  // `run-cloud` keeps serving; every other command is done here.
  if (process.argv[2] !== 'run-cloud') process.exit(0)
} catch (error) {
  console.error(describeError(error))
  process.exit(1)
}
