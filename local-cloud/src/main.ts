import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { normalizeVersion } from '../../src/decisions/values/version.ts'
import { endProcess } from '../../src/runtime/end-process.ts'
import { describeError, hintOf, UserError } from '../../src/runtime/errors.ts'
import { surviveLostOutput } from '../../src/runtime/lost-output.ts'
import { type Flags, HELP, readFlags } from './flags.ts'
import { assertLinux } from './host/launcher/assert-linux.ts'
import { measureRelease, planDisks } from './host/launcher/check-disk.ts'
import { checkMemory, type Nodes } from './host/launcher/check-memory.ts'
import { cleanHost } from './host/launcher/clean-host.ts'
import { planMachines } from './host/launcher/plan-machines.ts'
import { prepareHost, setUpPackages } from './host/launcher/prepare-host.ts'
import { asRootHint, shellWords } from './host/launcher/root-hint.ts'
import { defaultBase } from './host/launcher/state-directory.ts'
import { prepareRelease, type ReleasePreparation } from './host/preinstall/prepare-release.ts'
import type { ReleaseDisk } from './host/preinstall/release-disk.ts'
import { releasesFrom } from './host/releases/known-releases.ts'
import { type Artifacts, defaultRelease, modeOf, openArtifacts } from './host/releases/open-artifacts.ts'
import { ensureTools } from './host/tools/ensure-tools.ts'
import { buildBinaries } from './host/tools/kubernetes/build-binaries.ts'
import { ensureControlPlane } from './host/tools/kubernetes/ensure-control-plane.ts'
import { ensureKubernetesClients } from './host/tools/kubernetes-clients.ts'
import { onPath } from './host/tools/on-path.ts'
import { ownCommand } from './host/tools/own-command.ts'
import { askForRoot, findRoot, renewingTicket, thisHost } from './host/tools/root.ts'
import { buildTailscale } from './host/tools/tailnet/build-tailscale.ts'
import type { FaultSettings } from './simulated-aws/fault-options.ts'
import { type StartOptions, start } from './start.ts'

// A real RKE2 includes its own control plane.
const REAL_CONTROL_PLANE = {
  controlPlane: 'light',
  kubernetes: {},
  description: "the real RKE2's own",
} as const

const log = (line: string) => console.error(line)
const print = (line: string) => console.log(line)

const program = realpathSync(process.argv[1] ?? '')

/** The subcommands. */
const COMMANDS: Readonly<Record<string, (args: string[]) => unknown>> = {
  // Loaded on demand: the launcher process stays small.
  'run-cloud': async ([settings = '']) => (await import('./run-cloud.ts')).runCloud(program, settings),
  start: (args) => startWith(readFlags(args)),
  'set-up': (args) => setUp(readFlags(args)),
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
  const { port, speed, region, state: base = defaultBase(process.env), internet: hasUplink } = flags
  const faults = await readFaults(flags)
  const ssmAgent = await findSsmAgent(flags['ssm-agent'])
  const userPolicy = await iamPolicy(flags['iam-policy'], '--iam-policy')
  const orgPolicy = await iamPolicy(flags['org-policy'], '--org-policy')
  // What this user can't do is found before any download. A published release is real; a directory may hold a simulated one.
  const downloads = await downloadsRelease(flags)
  const local = downloads ? undefined : await openRelease(flags)
  const rke2 = downloads ? 'real' : modeOf(local)
  if (rke2 === 'real') checkMemory({ servers: flags.servers ?? 1, agents: flags.agents })
  const host = thisHost()
  const { root, access } = prepareHost({ rke2, hasUplink, base }, rootHint(flags), host, log)
  const parts = await renewingTicket(root, host, async () => {
    const isKept = !flags['temporary-cache']
    const preparation = flags.preinstall && rke2 === 'real' ? prepareRelease(log, { isKept }) : undefined
    const artifacts = downloads ? await openRelease(flags, preparation) : local
    const release = artifacts && defaultRelease(artifacts, normalizeVersion(flags['rke2-version']))
    const releaseDisk = release && (await preparation?.finish(release))
    return { ...(await fetchParts(flags, artifacts, releaseDisk)), releaseDisk }
  })
  await start({
    ...parts,
    program,
    access,
    base,
    port,
    speed,
    region,
    stopWithStdin: flags['stop-with-stdin'],
    sharesTerminal: flags['shares-terminal'],
    hasUplink,
    ssmAgent,
    faults,
    userPolicy,
    orgPolicy,
    isNewAccount: flags.account === 'new',
    realCluster: flags['real-cluster'],
  })
}

type Parts = Pick<
  StartOptions,
  'rke2' | 'artifacts' | 'fetchRelease' | 'disks' | 'kubectl' | 'tools' | 'setup'
>

/** Downloads the programs that machines need besides the release. */
async function fetchParts(
  flags: Flags,
  artifacts: Artifacts | undefined,
  releaseDisk: ReleaseDisk | undefined,
): Promise<Parts> {
  const choice = { choice: flags['control-plane'], named: flags.kubernetes }
  const rke2 = modeOf(artifacts)
  if (rke2 === 'real' && (choice.choice !== 'auto' || choice.named !== undefined))
    log('--control-plane and --kubernetes have no effect: a real RKE2 includes its own control plane')
  const setup =
    rke2 === 'real'
      ? REAL_CONTROL_PLANE
      : await ensureControlPlane(
          { ...choice, releases: releasesFrom(normalizeVersion(flags['rke2-version'])) },
          log,
        )
  const hasSimulatedRke2 = !artifacts?.releases.every((release) => release.rke2 === 'real')
  const tools = ensureTools(log, flags.topology, { hasSimulatedRke2 })
  return {
    rke2,
    artifacts,
    fetchRelease: await releaseFetcher(flags, artifacts),
    disks: artifacts && rke2 === 'real' ? await planRoom(flags, artifacts, releaseDisk) : undefined,
    kubectl:
      tools.kubectl ||
      (onPath('kubectl') ?? (flags.kubectl ? ensureKubernetesClients(log).kubectl : 'kubectl')),
    tools,
    setup,
  }
}

/** The caller's advice for a user whom sudo can't ask, or else this very command with sudo. */
const rootHint = (flags: Flags) =>
  flags['root-hint'] ?? asRootHint(ownCommand(shellWords(process.argv.slice(2))))

function setUp(flags: Flags): void {
  assertLinux()
  setUpPackages(thisHost(), print)
  ensureTools(print, flags.topology)
}

async function buildKubernetes({ version, kubelet }: Flags): Promise<void> {
  const built = await buildBinaries(version, print, kubelet ? ['kubelet'] : [])
  print(`Kubernetes ${built.version} is in ${built.directory}; the local cloud uses it from now on`)
}

function clean(flags: Flags): void {
  const host = thisHost()
  const base = flags.state ?? defaultBase(process.env)
  if (cleanHost(base, findRoot(host), print)) return
  cleanHost(base, askForRoot(['remove what a killed local cloud has left'], rootHint(flags), host), print)
}

/** @returns undefined if the size of the cluster is unknown @throws UserError if it doesn't fit */
async function planRoom(flags: Flags, { releases }: Artifacts, releaseDisk: ReleaseDisk | undefined) {
  const releaseBytes = Math.min(...(await Promise.all(releases.map(measureRelease))))
  const contents = { releaseBytes, imageBytes: flags['image-bytes'] }
  const plan = (nodes: Nodes) => {
    checkMemory(nodes)
    return planDisks(nodes, { ...contents, releaseDisk })
  }
  const bytes = planMachines(flags, plan, log)
  return bytes === undefined
    ? undefined
    : { bytes, contents, nodes: { servers: flags.servers ?? 1, agents: flags.agents } }
}

const sourcesOf = (flags: Pick<Flags, 'channel-url' | 'artifact-url'>) => ({
  channelUrl: flags['channel-url'],
  artifactUrl: flags['artifact-url'],
})

/** Downloads further releases from where the first one came; undefined if that is a directory or the URL of one release. */
async function releaseFetcher(flags: Flags, artifacts: Artifacts | undefined) {
  const [first] = artifacts?.releases ?? []
  if (flags.rke2 === undefined || !first) return undefined
  const { chooseVersion, isLocation } = await import('./host/releases/choose-release.ts')
  if (isLocation(flags.rke2)) return undefined
  // A channel keeps its release. The exact version is asked for when its archives are needed.
  return (requested: string) =>
    requested === flags.rke2 && requested !== first.version
      ? Promise.resolve(first)
      : chooseVersion(requested, sourcesOf(flags), log)
}

/**
 * Whether the flags name a release that is not on this machine's disk. The module that resolves versions is loaded on demand.
 * @throws UserError when the flags contradict each other
 */
async function downloadsRelease({ rke2, artifacts, ...flags }: Flags): Promise<boolean> {
  if (rke2 !== undefined && artifacts !== undefined)
    throw new UserError('--rke2 and --artifacts can’t be combined', { hint: 'Remove one of them.' })
  if (rke2 === undefined && (flags['channel-url'] ?? flags['artifact-url']))
    throw new UserError('--channel-url and --artifact-url have no effect without --rke2', {
      hint: 'Add --rke2, or a version or a channel: --rke2 v1.35.',
    })
  if (/^https?:\/\//.test(rke2 ?? artifacts ?? '')) return true
  return rke2 !== undefined && !(await import('./host/releases/choose-release.ts')).isLocation(rke2)
}

async function openRelease(
  { rke2, artifacts, ...flags }: Flags,
  preparation?: ReleasePreparation,
): Promise<Artifacts | undefined> {
  if (rke2 === undefined) return artifacts === undefined ? undefined : openArtifacts(artifacts, log)
  const { chooseRelease } = await import('./host/releases/choose-release.ts')
  return chooseRelease(rke2, { ...sourcesOf(flags), ...preparation }, log)
}

/** Loaded on demand, because it needs the list of all operations. @throws UserError */
async function readFaults(flags: Flags): Promise<FaultSettings> {
  const { fault, faults, 'fault-seed': seed, throttling } = flags
  if (!fault.length && [faults, seed, throttling].every((flag) => flag === undefined))
    return { faults: [], throttling: 'off' }
  const { readFaultFlags } = await import('./simulated-aws/fault-options.ts')
  return readFaultFlags({ fault, faults, 'fault-seed': seed, throttling })
}

/**
 * Checks the real SSM agent's programs before anything is started.
 * @throws UserError
 */
async function findSsmAgent(directory: string | undefined): Promise<string> {
  if (directory === undefined) return ''
  const { findRealAgent } = await import('./machines/agent/real-agent.ts')
  await findRealAgent(resolve(directory), process.arch)
  return resolve(directory)
}

/** Reads the IAM policy. The parser is loaded on demand. @throws UserError */
async function iamPolicy(file: string | undefined, flag: string): Promise<string | undefined> {
  if (file === undefined) return undefined
  const { readIamPolicy } = await import('./simulated-aws/read-iam-policy.ts')
  return readIamPolicy(file, flag)
}

// The terminal may close, and `| head` ends after the line that says that it is ready.
surviveLostOutput()
try {
  await run()
  // `run-cloud` keeps serving; every other command is done here.
  if (process.argv[2] !== 'run-cloud') await endProcess(0, { mayCloseEarly: true })
} catch (error) {
  // A caller with a channel, such as client.ts, reports the error itself.
  if (error instanceof UserError && process.connected)
    await new Promise((resolve) => process.send?.({ message: error.message, hint: hintOf(error) }, resolve))
  else console.error(describeError(error))
  await endProcess(1, { mayCloseEarly: true })
}
