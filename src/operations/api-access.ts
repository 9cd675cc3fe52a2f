import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Context } from '../context/context.ts'
import { readApiAddress } from '../context/progress.ts'
import { type ApiAddress, formatKubeconfig } from '../decisions/state/kubeconfig.ts'
import { hasEvents, startSession } from '../features/api-access/start-session.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import { states } from '../platform/github/job-files.ts'
import { runIdentity } from '../platform/github/run-identity.ts'
import { findSource } from '../platform/machines/find-machines.ts'
import { findApiFault } from '../platform/nodes/api-ready.ts'
import { isRunning, lastLinesOf, stopProcess } from '../runtime/background-process.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { describeError, UserError } from '../runtime/errors.ts'
import { waitFor } from '../runtime/wait-for.ts'
import { writeTextFile } from '../runtime/write-fault.ts'

const READY_SECONDS = 30
// A reachable load balancer answers at once.
const BALANCER_MS = 2_000

type AccessIo = ActionIo<'kubeconfig-path'>

/** The cluster to connect to, and how. */
export interface ApiConnection {
  readonly aws: Pick<Context['aws'], 'ssm' | 'region'>
  readonly spec: Pick<Context['spec'], 'clusterName' | 'apiAccess'>
}

/**
 * Connects the next steps of the job to the cluster's API. A failed connection causes a warning only, as the cluster itself works.
 * Does nothing while the cluster has no kubeconfig yet.
 */
export async function openApiAccess(access: ApiConnection, io: AccessIo): Promise<void> {
  if (access.spec.apiAccess === 'none') return
  const log = io.log.scoped('api-access')
  const kubeconfig = await writeKubeconfig(access, io)
  if (!kubeconfig) return
  try {
    await exportAccess(access, kubeconfig, { ...io, log })
  } catch (error) {
    io.signal.throwIfAborted()
    log.warning(
      `The cluster is up, but its API may be unreachable from here, because KUBECONFIG has the cluster’s own address: ${describeError(error)}`,
    )
    publish(kubeconfig.path, kubeconfig.path, io)
  }
}

function publish(path: string, kubeconfigPath: string, io: AccessIo): void {
  io.exportVariable('KUBECONFIG', path)
  io.output('kubeconfig-path', kubeconfigPath)
}

/** @throws UserError when the API can't be reached as `api-access` says */
export async function exportAccess(
  access: ApiConnection,
  kubeconfig: KubeconfigFile,
  io: AccessIo,
): Promise<void> {
  // Outside of a workflow there is no next step, and no post step that would close the session.
  if (!io.hasPostStep) return publish(kubeconfig.path, kubeconfig.path, io)
  const relayed = await openRelay(access, kubeconfig, io)
  if (relayed) return publish(relayed, relayed, io)
  const pendingFault = findApiFault(kubeconfig.api, BALANCER_MS)
  const source = await findSource(access.aws, access.spec.clusterName)
  if (access.spec.apiAccess === 'session' && source.hasSessions) {
    const local = await openSession(access, kubeconfig, io)
    // The output keeps the load balancer's address where it works: a container of the job can't use the session on loopback.
    return publish(local, (await pendingFault) ? local : kubeconfig.path, io)
  }
  const fault = await pendingFault
  if (fault) throw source.unreachableApi(kubeconfig.api.server, fault)
  publish(kubeconfig.path, kubeconfig.path, io)
}

/**
 * Returns the path of a kubeconfig that uses the API's relay, or undefined if there is none. A relay is a
 * port on loopback that the local cloud forwards to a listener of a load balancer.
 */
async function openRelay({ spec }: ApiConnection, { api }: KubeconfigFile, io: AccessIo) {
  const { hostname, port } = new URL(api.server)
  const relay = (await currentCloud().findRelays?.(hostname))?.[Number(port)]
  if (!relay) return undefined
  const relayed = { ...api, server: `https://${relay}` }
  await waitFor({
    ...io,
    what: `the API of ${spec.clusterName} at ${relayed.server}`,
    withinSeconds: READY_SECONDS,
    next: 'The local cloud’s load balancer has no healthy server.',
    probe: () => probeApi(relayed),
  })
  return writeLocalKubeconfig(spec.clusterName, relayed, io)
}

async function probeApi(api: ApiAddress) {
  const fault = await findApiFault(api, READY_SECONDS * 1000)
  return fault ? { notYet: fault } : { done: undefined }
}

/** Starts a background process that forwards a local port to the API. @returns the path of a kubeconfig for it */
async function openSession(
  { aws, spec: { clusterName: cluster } }: ApiConnection,
  { api }: KubeconfigFile,
  io: AccessIo,
): Promise<string> {
  const { log, signal, tempDirectory } = io
  const { port, ...session } = await startSession(
    {
      cluster,
      region: aws.region,
      reason: `rke2-action ${runIdentity(io.env).id}`,
      endsWithParent: io.isWholeJob ?? false,
    },
    { log: join(tempDirectory, `${cluster}.session.log`), signal },
  )
  states.session.save(io, session)
  const server = `https://127.0.0.1:${port}`
  try {
    await waitFor({
      ...io,
      what: `the API of ${cluster} through a session`,
      withinSeconds: READY_SECONDS,
      next: '',
      timeoutError: (missing) =>
        new UserError(`the API of ${cluster} does not answer through a session: ${missing}`, {
          code: 'api-unreachable',
          hint: `The end of ${session.log}:\n${lastLinesOf(session.log)}`,
        }),
      probe: () => probeApi({ ...api, server }),
    })
  } catch (error) {
    await stopProcess(session)
    throw error
  }
  if (!io.isWholeJob)
    log.info(`KUBECONFIG connects the next steps to ${cluster} through ${server}, until the job ends`)
  return await writeLocalKubeconfig(cluster, { ...api, server }, io)
}

/** Why the session that the step opened has ended by itself; undefined while it works, and without a session. */
export function apiAccessFault(io: Pick<ActionIo, 'state'>): string | undefined {
  const session = states.session.get(io)
  return session && !isRunning(session) ? lastLinesOf(session.log) : undefined
}

/** At the end of the job: closes the session. Its log may explain a failed job, if anything happened in it. */
export async function closeApiAccess(
  { log, state }: Pick<ActionIo, 'log' | 'state'>,
  jobStatus?: string,
): Promise<void> {
  const session = states.session.get({ state })
  if (!session) return
  const showsLog = jobStatus !== 'success' && hasEvents(session)
  const events = showsLog ? `. Its log:\n${lastLinesOf(session.log)}` : ''
  await stopProcess(session)
  log.info(`the session to the cluster’s API is closed${events}`)
}

export interface KubeconfigFile {
  readonly path: string
  readonly api: ApiAddress
}

/**
 * Writes the administrator's kubeconfig, with the load balancer's address, to a file that only this job's user can read, and masks its
 * key in the log.
 * @returns undefined while the cluster has none
 * @throws UserError if the stored kubeconfig is not valid
 */
export async function writeKubeconfig(
  { aws, spec: { clusterName } }: { aws: Pick<Context['aws'], 'ssm'>; spec: { clusterName: string } },
  { log, tempDirectory }: Pick<ActionIo, 'log' | 'tempDirectory'>,
): Promise<KubeconfigFile | undefined> {
  const api = await readApiAddress({ aws, spec: { clusterName } }, log)
  if (!api) return undefined
  const path = join(tempDirectory, `${clusterName}.kubeconfig`)
  await writeTextFile(path, formatKubeconfig(api), 0o600)
  return { path, api }
}

/** Whether KUBECONFIG names a file that none of our steps has written. */
export const hasOwnKubeconfig = ({ env: { KUBECONFIG: path }, tempDirectory }: ActionIo): boolean =>
  Boolean(path && !(path.endsWith('.kubeconfig') && dirname(path) === tempDirectory))

// Marks our own files: never change a user's kubeconfig.
const LOCAL = '.local.kubeconfig'

/** Writes a kubeconfig for a local address, and keeps the clusters that earlier steps of the job have added to KUBECONFIG. */
async function writeLocalKubeconfig(
  name: string,
  api: ApiAddress,
  { tempDirectory, env }: Pick<ActionIo, 'tempDirectory' | 'env'>,
): Promise<string> {
  const before = env['KUBECONFIG'] ?? ''
  const isOurs = before.endsWith(LOCAL) && dirname(before) === tempDirectory
  const others = isOurs ? readFileSync(before, 'utf8') : undefined
  const path = join(tempDirectory, `${name}${LOCAL}`)
  await writeTextFile(path, formatKubeconfig(api, { name, others }), 0o600)
  return path
}
