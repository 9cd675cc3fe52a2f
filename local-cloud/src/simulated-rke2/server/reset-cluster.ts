import { execFile, spawn } from 'node:child_process'
import { existsSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { cp, rename, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { parse, stringify } from 'yaml'
import type { NodeConfig } from '../config/node-config.ts'
import { etcdConfig, etcdTiming } from '../etcd/etcd-config.ts'
import { connectEtcd, type Etcd, EtcdError } from '../etcd/gateway.ts'
import { hasEtcdData, memberName } from '../etcd/member-name.ts'
import { FatalError, log } from '../log.ts'
import { paths } from '../paths.ts'
import { type BootstrapData, writeBootstrapData } from '../pki/bootstrap-data.ts'
import { fetchBootstrap } from '../pki/stored-bootstrap.ts'
import { sleep } from '../timing.ts'
import { prepareServer } from './prepare-server.ts'
import { etcdProgram } from './static-manifests.ts'

const run = promisify(execFile)

const DONE = `Managed etcd cluster membership has been reset, restart without --cluster-reset flag now. Backup and delete ${paths.server}/db on each peer etcd server and rejoin the nodes`

/**
 * `rke2 server --cluster-reset [--cluster-reset-restore-path=FILE]`: makes this server the only etcd member, with its current data or with
 * those of a snapshot. Then exits, to be started normally.
 * @throws FatalError when `server:` is configured, the reset was already done, or there is no data to reset or restore.
 */
export async function resetCluster(
  config: NodeConfig,
  restorePath: string | undefined,
  speed: number,
): Promise<void> {
  checkResetConfig(config, restorePath)
  endContainers()
  // On a new machine etcd first runs with certificates of a CA of its own.
  const fresh = hasEtcdData() ? undefined : await prepareServer(config, LIMIT_MS)
  const self = { name: await memberName(config.nodeName), ip: config.nodeIp }
  const file = join(paths.etcd, 'config')
  const peerUrl = `https://${self.ip}:2380`
  const peers = [{ name: self.name, peerUrl }]
  writeFileSync(file, etcdConfig(self, peers, 'new', etcdTiming(speed)), { mode: 0o600 })
  if (restorePath !== undefined) await restore(restorePath, self.name, peerUrl)
  const stored = await runAlone(file, async (etcd) => fresh && fetchBootstrap(etcd, fresh.secret))
  if (stored) await adoptAuthorities(config, stored)
  writeFileSync(paths.resetFlag, '', { mode: 0o600 })
  log.info(DONE)
}

function checkResetConfig({ server }: NodeConfig, restorePath: string | undefined): void {
  if (server !== undefined)
    throw new FatalError('Error: cannot perform cluster-reset while server URL is set')
  if (existsSync(paths.resetFlag))
    throw new FatalError(
      `Error: Managed etcd cluster membership was previously reset, please remove the cluster-reset flag and start rke2 normally. If you need to perform another cluster reset, you must first manually delete the file at ${paths.resetFlag}`,
    )
  if (restorePath === undefined && !(hasEtcdData() && existsSync(paths.etcdTls)))
    throw new FatalError(`Error: etcd database not found in ${paths.data}`)
  if (restorePath !== undefined && !existsSync(restorePath))
    throw new FatalError(`Error: etcd: snapshot path does not exist: ${restorePath}`)
}

/** The snapshot's CAs replace those that the machine made for itself, and it gets new certificates from them. */
async function adoptAuthorities(config: NodeConfig, data: BootstrapData): Promise<void> {
  for (const directory of [paths.tls, join(paths.server, 'cred')]) await rm(directory, { recursive: true })
  await writeBootstrapData(paths.server, data)
  await prepareServer(config, LIMIT_MS)
}

/** Stops containers from a previous run of RKE2, which would block the database and its ports. */
function endContainers(): void {
  const directory = join(dirname(paths.containerd), 'containers')
  const files = existsSync(directory) ? readdirSync(directory) : []
  for (const file of files) {
    try {
      process.kill(Number(readFileSync(join(directory, file), 'utf8')), 'SIGKILL')
    } catch {
      // Already exited.
    }
    rmSync(join(directory, file))
  }
}

/** The old database is kept next to the new one. etcdctl verifies the snapshot's checksum. */
async function restore(snapshot: string, name: string, peerUrl: string): Promise<void> {
  const restored = `${paths.etcd}-restored`
  await rm(restored, { recursive: true, force: true })
  try {
    const arguments_ = [
      'snapshot',
      'restore',
      snapshot,
      `--data-dir=${restored}`,
      `--name=${name}`,
      `--initial-cluster=${name}=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
    ]
    await run(etcdProgram('etcdctl'), arguments_, { env: { ...process.env, ETCDCTL_API: '3' } })
  } catch (error) {
    throw new FatalError(`Error: failed to restore ${snapshot}: ${(error as Error).message}`)
  }
  await cp(paths.etcd, `${paths.etcd}-old-${Math.floor(Date.now() / 1000)}`, { recursive: true })
  await rm(join(paths.etcd, 'member'), { recursive: true, force: true })
  await rename(join(restored, 'member'), join(paths.etcd, 'member'))
  await rm(restored, { recursive: true })
}

const POLL_MS = 200
const LIMIT_MS = 60_000

/** Runs etcd as the only member until it is the leader, reads from it, then stops it. @throws FatalError when that fails */
async function runAlone<T>(file: string, read: (etcd: Etcd) => Promise<T>): Promise<T> {
  const alone = join(paths.etcd, 'reset-config')
  const settings = parse(readFileSync(file, 'utf8')) as Record<string, unknown>
  writeFileSync(alone, stringify({ ...settings, 'force-new-cluster': true }), { mode: 0o600 })
  const output = openSync(join(paths.server, 'logs/etcd-reset.log'), 'a')
  const etcd = spawn(etcdProgram(), [`--config-file=${alone}`], { stdio: ['ignore', output, output] })
  const ended = new Promise<void>((resolve) => etcd.once('close', () => resolve()))
  try {
    return await read(await awaitLeadership())
  } finally {
    etcd.kill('SIGTERM')
    await ended
    rmSync(alone)
  }
}

async function awaitLeadership(): Promise<Etcd> {
  const etcd = connectEtcd('https://127.0.0.1:2379')
  const deadline = performance.now() + LIMIT_MS
  while (performance.now() < deadline) {
    try {
      const { leader, header } = await etcd.status()
      if (leader === header.member_id && (await etcd.members()).length === 1) return etcd
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error
    }
    await sleep(POLL_MS)
  }
  throw new FatalError('Error: etcd did not become the only member: see server/logs/etcd-reset.log')
}
