import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { assertOwner } from '../../context/assert-owner.ts'
import { openContext } from '../../context/open-context.ts'
import { type ClusterNode, clusterNodes } from '../../decisions/state/nodes.ts'
import { redactFields } from '../../decisions/values/redact-values.ts'
import { describeMissingCluster } from '../../phases/known-clusters.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { jobRedaction } from '../../platform/github/job-secrets.ts'
import { findMachines, sourceOf } from '../../platform/machines/find-machines.ts'
import type { NodeRunner } from '../../platform/nodes/node-runner.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { Settings } from '../../settings/table/settings.ts'
import { type CollectedFiles, collectClusterFiles, collectNodeFiles } from './collect-files.ts'
import { collectLogs } from './collect-logs.ts'
import { diagnosePods, type PodDiagnosis } from './diagnose-pods.ts'
import {
  chooseForWholeLogs,
  diagnoses,
  diagnosisLines,
  diagnosisTable,
  type NodeDiagnosis,
} from './diagnosis.ts'
import { CLUSTER_FOLDER, packDiagnoses, writeDiagnoses, writeTexts } from './diagnosis-files.ts'

type LogsInputs = Pick<Settings, 'cluster-name' | 'aws-region'> &
  Partial<Pick<Settings, 'cluster-owner' | 'logs-of'>>

export async function runNodeLogs(
  {
    'cluster-name': cluster,
    'cluster-owner': clusterOwner,
    'aws-region': region,
    'logs-of': logsOf = [],
  }: LogsInputs,
  io: ActionIo<'directory' | 'archive' | 'cause'>,
): Promise<void> {
  const context = openContext({ clusterName: cluster, clusterOwner, awsRegion: region }, io)
  await assertOwner(context)
  const { aws, runner } = context
  const directory = join(io.tempDirectory, 'rke2-diagnose')
  const scoped = { ...io, log: io.log.scoped('logs') }
  let found = await diagnose(aws, runner, cluster, scoped)
  let pods: PodDiagnosis = { lines: [], markdown: '', files: [] }
  if (found.length) {
    // Whole logs take longer, so the short ones are written first, in case the job ends meanwhile.
    await writeDiagnoses(directory, cluster, found)
    io.output('directory', directory)
    pods = await diagnosePods(context, found, logsOf, io.env)
    if (pods.cause) io.output('cause', pods.cause)
    found = await addWholeLogs(runner, directory, found, scoped)
    await writeTexts(join(directory, CLUSTER_FOLDER), pods.files)
    await writeDiagnoses(directory, cluster, found, pods.lines)
  }
  for (const { machine, log, pods, fault } of found)
    io.log.info(`${machine.name}: ${fault ?? `${log.length + pods.length} characters of logs`}`, OUTCOME)
  for (const line of [...diagnosisLines(cluster, found), ...pods.lines]) io.log.info(line, OUTCOME)
  await io.summary(`${diagnosisTable(cluster, found)}\n${pods.markdown}`)
  if (found.length)
    await packDiagnoses(directory, cluster, found).then(
      (archive) => io.output('archive', archive),
      (error: unknown) => {
        if (error instanceof UserError) throw error
        io.log.warning(`the files could not be packed: ${firstLineOf(error)}`)
      },
    )
}

async function diagnose(
  aws: AwsClients,
  runner: NodeRunner,
  cluster: string,
  io: ActionIo,
): Promise<NodeDiagnosis[]> {
  const { servers, agents } = clusterNodes(await findMachines(aws, cluster))
  const machines = [...servers, ...agents]
  // In a job this follows a failure, which may have created nothing: a second error would hide the first.
  if (!machines.length && io.isWholeJob)
    throw new UserError(await describeMissingCluster(aws, cluster), { code: 'cluster-missing' })
  if (!machines.length) io.log.notice(await describeMissingCluster(aws, cluster))
  io.log.info(
    `${cluster} has ${pluralize(servers.length, 'server')} and ${pluralize(agents.length, 'agent')} in ${aws.region}`,
  )
  const running = machines.filter((machine) => machine.state === 'running')
  const logs = await collectLogs(runner, running)
  const answered = new Set(logs.filter(({ fault }) => !fault).map(({ node }) => node.instanceId))
  const silent = machines.filter(({ instanceId }) => !answered.has(instanceId))
  const found = diagnoses(machines, logs, await readConsoles(aws, silent))
  return redactFields(found, ['log', 'pods', 'console', 'fault'], jobRedaction(io.env))
}

/** Not every machine has a console, and not every role may read it. */
async function readConsoles(aws: AwsClients, machines: readonly ClusterNode[]): Promise<Map<string, string>> {
  const read = async ({ instanceId }: ClusterNode) =>
    [
      instanceId,
      await (sourceOf({ instanceId }).console?.(aws, instanceId) ?? Promise.resolve('')).then(
        redactSecrets,
        (error: unknown) => `The console could not be read: ${firstLineOf(error)}\n`,
      ),
    ] as const
  return new Map(await Promise.all(machines.map(read)))
}

/** Writes the whole logs of the chosen machines, and the state of the cluster. @returns the diagnoses, with what is missing */
export async function addWholeLogs(
  runner: NodeRunner,
  directory: string,
  found: readonly NodeDiagnosis[],
  { clock, env, log, signal }: Pick<ActionIo, 'clock' | 'env' | 'log' | 'signal'>,
): Promise<NodeDiagnosis[]> {
  const chosen = chooseForWholeLogs(found)
  log.info(`copying the full logs of ${pluralize(chosen.length, 'machine')}`)
  const options = { runner, clock, signal }
  const [collected, state] = await Promise.all([
    collectNodeFiles(options, chosen),
    collectClusterFiles(
      options,
      chosen.filter(({ role }) => role === 'server'),
    ),
  ])
  const stateFault = state ? state.fault : 'no server returned it'
  if (stateFault) log.warning(`the state of the cluster is incomplete: ${stateFault}`)
  // The folder may have the state of another cluster that was diagnosed before in this job.
  await rm(join(directory, CLUSTER_FOLDER), { recursive: true, force: true })
  const redact = jobRedaction(env)
  const write = (folder: string, files: CollectedFiles['files']) =>
    writeTexts(
      join(directory, folder),
      files.map(([path, text]) => [path, redact(text)]),
    )
  await write(CLUSTER_FOLDER, state?.files ?? [])
  await Promise.all(collected.map(({ node, files }) => write(node.name, files)))
  const byId = new Map(collected.map((files) => [files.node.instanceId, files]))
  return found.map((one) => {
    const files = byId.get(one.machine.instanceId)
    if (one.fault || (files && !files.fault)) return one
    const missing = files
      ? `the full logs are incomplete: ${redact(files.fault ?? '')}`
      : `the full logs were omitted, because the archive already includes the logs of ${pluralize(chosen.length, 'machine')}`
    return { ...one, missing }
  })
}
