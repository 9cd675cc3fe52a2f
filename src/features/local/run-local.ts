import { rmSync } from 'node:fs'
import { styleText } from 'node:util'
import * as z from 'zod'
import {
  asRootHint,
  assertLinux,
  DISK_BASE,
  defaultBase,
  describeCleanup,
  environmentOf,
  hostResidue,
  type LocalCloud,
  makeStateDirectory,
  readHostSettings,
  shellWords,
  startFlags,
  startLocalCloud,
} from '../../../local-cloud/client.ts'
import { cluster } from '../../actions/cluster/definition.ts'
import { teardown } from '../../actions/teardown/definition.ts'
import { flag } from '../../decisions/values/values.ts'
import { selectCluster } from '../../entry/actions/job-cluster.ts'
import { cancelledBySignals } from '../../entry/cli/cancel.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodeOf, exitCodes } from '../../entry/cli/exit-codes.ts'
import { columnsOf, print, printFiles, printRecord } from '../../entry/cli/output.ts'
import { renderTimeline } from '../../entry/cli/screen/render.ts'
import { alignColumns } from '../../entry/cli/screen/report-text.ts'
import { typedCommand } from '../../entry/cli/typed-command.ts'
import { useAccount } from '../../platform/aws/account.ts'
import { describeError, UserError } from '../../runtime/errors.ts'
import { type Parsed, parseInputs } from '../../runtime/inputs.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { previewSpec, readRequest } from '../../settings/read-request.ts'
import { localCloud } from './definition.ts'
import { accountOf, programOfCloud } from './detached-cloud.ts'
import { hasMachines, keepCluster } from './keep-cluster.ts'
import { localClusterInputs, localInputs } from './local-inputs.ts'
import { localDefaults, unreachableMirrors } from './local-settings.ts'
import { type LocalRun, runStep, type Stage } from './local-step.ts'
import { inviteOwnMachines, settingsOnSite } from './local-topology.ts'
import { planLocalCloud } from './plan-local-cloud.ts'
import { REAL_CLUSTER, realClusterHint } from './real-cluster-hint.ts'

interface Result {
  readonly exitCode: number
  readonly outputs: Readonly<Record<string, string>>
  readonly error?: string
}

/** Creates, verifies and deletes a cluster on this machine, and checks that nothing is left. */
export async function runLocal(typed: CommandCall): Promise<number> {
  assertLinux(` With an AWS account, you can run this instead: ${typedCommand('up demo --teardown always')}`)
  const call = withLocalDefaults(typed)
  const given = parseInputs(z.object(localInputs), call.values)
  const { servers, agents } = previewSpec(given.given)
  const options = { ...given, servers, agents }
  const signal = cancelledBySignals('Deleting the cluster and its files.')
  const base = needsDisk(call) ? DISK_BASE : defaultBase(process.env)
  // Named after this process, so that the next start removes it if this one is killed.
  const directory = makeStateDirectory(base)
  const say = (text: string) => print(call, text)
  say(
    heading(
      `A cluster of ${pluralize(servers, 'server')} and ${pluralize(agents, 'agent')} on the local cloud`,
    ),
  )
  if (isForWorkloads(call) && options.topology === 'cloud')
    for (const line of unreachableMirrors(specOf(options))) say(line)
  const before = readHostSettings()
  const { internet: hasUplink = isForWorkloads(call) } = options
  let pid = 0
  let result: Result
  try {
    const cloud = await startLocalCloud(
      programOfCloud(),
      await cloudFlags(call, options, hasUplink, signal),
      say,
    )
    pid = cloud.ready.pid
    result = await onCloud({ call, options, cloud, signal, directory }).finally(() => cloud.stop())
  } catch (error) {
    // Ctrl-C at sudo's prompt or during a download ends the local cloud too.
    if (pid || !signal.aborted) throw error
    result = { exitCode: exitCodes.cancelled, outputs: {} }
  } finally {
    rmSync(directory, { recursive: true, force: true })
    if (pid) {
      assertNothingLeft(hostResidue(pid, base, { hasUplink }))
      say(`\n${describeCleanup('this machine', { before, after: readHostSettings(), hasUplink })}`)
    }
  }
  printRecord(call, 'result', result)
  return result.exitCode
}

/** `--keep --rke2` is the command line's `cloud: local`. Other runs test rke2-action itself, or a cluster's settings. */
const isForWorkloads = ({ values }: CommandCall) =>
  flag.safeParse(values['keep']).data === true && 'rke2' in values

/** The local cloud's S3 keeps container images in its state directory, which is otherwise in memory. */
const needsDisk = (call: CommandCall) => isForWorkloads(call) || 'images' in call.values

function withLocalDefaults(call: CommandCall): CommandCall {
  const { values } = call
  const testsCluster = (values['drills'] ?? 'none') !== 'none' || values['profile'] === 'full'
  if (!isForWorkloads(call) || testsCluster || (values['topology'] ?? 'cloud') !== 'cloud') return call
  const { config } = selectCluster({ inputs: {} }, values, {})
  const { wireguard: _, ...defaults } = localDefaults((input) => input in values || input in config)
  return { ...call, values: { ...defaults, drills: 'none', ...values } }
}

const heading = (text: string) => `\n${styleText('bold', text)}\n`

const specOf = ({ given, name }: Parsed<{ name: string }>) =>
  readRequest({ ...given, 'cluster-name': name }).spec

/** The options as the user typed them. After `npm start` they don't follow the word `local`. */
const typedOptions = () => process.argv.slice(process.argv[2] === 'local' ? 3 : 2)

/** The command line of the local cloud. */
export const cloudFlags = async (
  call: CommandCall,
  options: Parsed<Stage['options']>,
  internet: boolean,
  signal: AbortSignal,
): Promise<string[]> => {
  const { values } = call
  const names = [...Object.keys(localCloud.inputs.shape), 'kubernetes', 'rke2-version', 'fault-seed']
  return startFlags({
    ...Object.fromEntries(names.map((name) => [name, values[name]])),
    'real-cluster': typedCommand(REAL_CLUSTER),
    'root-hint': asRootHint(typedCommand(shellWords(['local', ...typedOptions()]))),
    // Nobody works with a cluster that is deleted at once, so AWS's simulated waits can be shorter.
    speed: values['speed'] ?? (options.keep ? undefined : 60),
    internet,
    kubectl: options.keep,
    state: needsDisk(call) ? DISK_BASE : undefined,
    ...(isForWorkloads(call) &&
      options.topology === 'cloud' &&
      (await planLocalCloud(specOf(options), signal))),
  })
}

function assertNothingLeft(left: readonly string[]): void {
  if (left.length)
    throw new UserError(`the local cloud left these on this machine:\n  ${left.join('\n  ')}`, {
      code: 'local-cloud-leftovers',
      hint: 'The next run deletes what it can; a reboot deletes the rest.',
    })
}

async function onCloud(stage: Stage): Promise<Result> {
  const { call, options, cloud, signal } = stage
  const { rke2, parts, controlPlane } = cloud.ready
  print(call, `${parts}.`)
  print(call, `Control plane: ${controlPlane}.`)
  if (rke2 === 'simulated') print(call, `${realClusterHint()}\n`)
  useCloud(cloud)
  const sources = { 'channel-url': options['channel-url'], 'artifact-url': options['artifact-url'] }
  useAccount({
    endsWithCommand: true,
    ...(isForWorkloads(call) && accountOf(cloud.ready, { sources, endsWithJob: false })),
    // Not at the edge, where Kubernetes waits longer for a lost node than the drills do.
    ...(options.topology === 'datacenter' && { site: cloud.ready.endpoint }),
  })
  const up = await bringUp(stage)
  if (signal.aborted) return { exitCode: exitCodes.cancelled, outputs: {} }
  const exitCode = exitCodeOf(up.ending, up.session, signal)
  const { failed } = up.ending
  if (options.keep && (!failed || (await hasMachines(stage)))) {
    await keepCluster(stage, { failed, cluster: up.session.outputs.get('cluster') })
    return resultOf([up], exitCode)
  }
  const down = await remove(stage)
  return resultOf([up, down], exitCode || exitCodeOf(down.ending, down.session, signal))
}

function resultOf(runs: readonly LocalRun[], exitCode: number): Result {
  const failed = runs.map(({ ending }) => ending).find((ending) => ending.failed)
  return {
    exitCode,
    outputs: Object.assign({}, ...runs.map(outputsOf)),
    ...(failed ? { error: describeError(failed.error) } : {}),
  }
}

/** Most other outputs are paths and addresses, which end with the cluster. */
const outputsOf = ({ session }: LocalRun): Result['outputs'] =>
  Object.fromEntries([...session.outputs].filter(([name]) => name === 'verdict' || name === 'residue'))

/** Makes this process use the local cloud only, whatever AWS account, profile or proxy the user has configured. */
function useCloud({ ready }: LocalCloud): void {
  for (const name of Object.keys(process.env))
    if (/^aws_|^(https?|all)_proxy$/i.test(name)) delete process.env[name]
  Object.assign(process.env, environmentOf(ready), {
    AWS_CONFIG_FILE: '/dev/null',
    AWS_SHARED_CREDENTIALS_FILE: '/dev/null',
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: 'true',
    // The mirror of RKE2's releases has a name that only the machines know.
    HTTP_PROXY: ready.endpoint,
    NO_PROXY: '127.0.0.1',
  })
}

async function bringUp(stage: Stage) {
  const { call, options, cloud } = stage
  const given = Object.keys(localClusterInputs).flatMap((name) => {
    const value = call.values[name]
    return value === undefined ? [] : [[name, value]]
  })
  const onSite = options.topology === 'cloud' ? undefined : await settingsOnSite(stage)
  const invitation = onSite && (await inviteOwnMachines(stage, onSite))
  if (invitation?.ending.failed) return invitation
  const run = await runStep(stage, cluster, {
    ...(onSite ?? { drills: options.servers === 1 ? 'none' : 'lose-one-server' }),
    checks: cloud.ready.rke2 === 'real' ? 'all, !conformance' : 'all',
    // Without Hubble in the local cloud, its pods would crash forever.
    ...(cloud.ready.hasHubble ? {} : { hubble: 'false' }),
    ...Object.fromEntries(given),
    'cluster-name': options.name,
    'channel-url': cloud.ready.channelUrl,
    'artifact-url': cloud.ready.artifactUrl,
    'api-access': 'balancer',
    // The kernel of this machine may lack WireGuard, and the local cloud does not use Cilium's datapath anyway.
    wireguard: 'false',
  })
  printFiles(call, run.session.outputs, stage.directory)
  print(
    call,
    `${heading(`Timeline (${run.seconds.toFixed(1)} s)`)}\n${renderTimeline(run.phases, run.seconds, columnsOf(call))}`,
  )
  return run
}

async function remove(stage: Stage) {
  print(stage.call, heading('Deleting the cluster'))
  const run = await runStep(stage, teardown, { 'cluster-name': stage.options.name })
  const residue = run.session.outputs.get('residue')
  if (residue)
    print(stage.call, residueText(z.record(z.string(), z.array(z.string())).parse(JSON.parse(residue))))
  return run
}

function residueText(residue: Readonly<Record<string, readonly string[]>>): string {
  const left = Object.entries(residue).filter(([, items]) => items.length)
  if (!left.length) return '\nNothing of the cluster is left on the local cloud.'
  return `${heading('Left')}\n${alignColumns(left.map(([kind, items]) => [kind, items.join(', ')]))}`
}
