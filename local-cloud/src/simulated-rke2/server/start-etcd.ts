import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { NodeConfig } from '../config/node-config.ts'
import { etcdConfig, etcdTiming } from '../etcd/etcd-config.ts'
import { connectEtcd, type Etcd } from '../etcd/gateway.ts'
import { joinEtcd, type Peer } from '../etcd/join-etcd.ts'
import { hasEtcdData, memberName } from '../etcd/member-name.ts'
import type { DatabaseInfo } from '../etcd/wait-for-database-info.ts'
import { waitForVoter } from '../etcd/wait-for-voter.ts'
import { FatalError } from '../log.ts'
import { paths } from '../paths.ts'
import type { Scale } from '../timing.ts'
import { etcdProgram, writeManifest } from './static-manifests.ts'

const VOTER_POLL_MS = 150

export interface StartedEtcd {
  etcd: Etcd
  memberName: string
}

/** Starts etcd as a static pod: as a new cluster, as a learner of `joining`, or as the existing member. Waits until it is a voter. */
export async function startEtcd(
  config: NodeConfig,
  version: string,
  joining: DatabaseInfo['members'] | undefined,
  options: { scale: Scale; speed: number },
): Promise<StartedEtcd> {
  const name = await memberName(config.nodeName)
  const self = { name, ip: config.nodeIp }
  const file = join(paths.etcd, 'config')
  const own: Peer = { name, peerUrl: `https://${config.nodeIp}:2380` }
  if (!hasEtcdData()) {
    const retryMs = options.scale(1, 250)
    const peers = joining
      ? await joinEtcd(connectToMembers(joining, config.nodeName, self.name), self, retryMs)
      : [own]
    const state = joining ? 'existing' : 'new'
    writeFileSync(file, etcdConfig(self, peers, state, etcdTiming(options.speed)), { mode: 0o600 })
  } else if (!readFileSync(file, 'utf8').includes(own.peerUrl))
    // With existing data, etcd is the same member as before, and only its listen addresses may change.
    writeFileSync(file, etcdConfig(self, [own], 'existing', etcdTiming(options.speed)), { mode: 0o600 })
  await writeManifest('etcd', version, [etcdProgram(), `--config-file=${file}`])
  const etcd = connectEtcd('https://127.0.0.1:2379')
  await waitForVoter(etcd, own, VOTER_POLL_MS)
  return { etcd, memberName: name }
}

/** The existing members, of which some may be down. @throws FatalError when another member already has this node's name. */
function connectToMembers(members: DatabaseInfo['members'], nodeName: string, self: string): Etcd {
  const duplicate = members.find(
    ({ name }) => name !== self && name.replace(/-[0-9a-f]{8}$/, '') === nodeName,
  )
  if (duplicate)
    throw new FatalError(
      'Error: failed to join etcd cluster: duplicate node name found, please use a unique name for this node',
    )
  const clientUrls = members.flatMap(({ clientURLs }) => clientURLs.slice(0, 1))
  if (clientUrls.length === 0)
    throw new FatalError('Error: failed to join etcd cluster: no member of the cluster has a client URL')
  return connectEtcd(...clientUrls)
}
