import { createHash } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import { parse } from 'yaml'
import { storedKubeconfig } from '../../decisions/state/stored-kubeconfig.ts'
import { createDatastore, datastoreOf, isHealthy, readyNodesOf } from './kubernetes.ts'
import { type Datastore, endOf, hasBadFlag, nodeName, startRke2, writeTimer } from './machine.ts'
import { type OnMachine, type Scripts, scriptFailure, withApi, wordsOf } from './script.ts'

/** write-config.sh */
export function writeConfig({ machine, settings }: OnMachine, unit: 'server' | 'agent'): void {
  const lines = (settings['NODES'] ?? '').split('\n').map(wordsOf)
  const [, name, address] = lines.find(([id]) => id === machine.instanceId) ?? []
  if (!name) throw scriptFailure('this node is not listed in the command')
  // Only the user's own machines can get another address.
  const nodeIp = machine.hostname ? `node-ip: ${address}\n` : ''
  const config = `node-name: ${name}\n${nodeIp}${settings['CONFIG']}\n`
  Object.assign(machine.disk, { unit, config, through: settings['JOIN_ADDRESS'] })
}

/** The passwords that write-config.sh gives a node. */
function tokensOf({ settings, readParameter }: OnMachine) {
  const token = readParameter(settings['TOKEN_PARAMETER'] ?? '')
  const ofAgents = settings['AGENT_TOKEN_PARAMETER']
  return { token, agentToken: ofAgents ? readParameter(ofAgents) : token }
}

/** With other passwords than its datastore has, a node never joins, or a server fails at its next start. */
export function assertTokens(
  on: OnMachine,
  unit: 'server' | 'agent',
  { token, agentToken = token }: Datastore,
): void {
  const given = tokensOf(on)
  if (given.agentToken !== agentToken || (unit === 'server' && given.token !== token))
    throw new Error(`the ${unit} ${on.machine.instanceId} was given a wrong token`)
}

const isUp = ({ fleet, machine }: OnMachine) => Boolean(machine.rke2 && datastoreOf(fleet, machine))

const unitState = (on: OnMachine) => {
  if (!on.machine.rke2) return hasBadFlag(on.machine) ? 'activating' : 'inactive'
  return isUp(on) ? 'active' : 'activating'
}

const join = (unit: 'server' | 'agent') => (on: OnMachine) => {
  if (isUp(on)) return { started: false }
  const datastore = Object.values(on.fleet.datastores).find(({ ca }) => ca === on.settings['CA_HASH'])
  if (datastore) assertTokens(on, unit, datastore)
  writeConfig(on, unit)
  startRke2(on.machine)
  return { started: true }
}

export const ciliumValuesOf = (manifest: string): string => parse(manifest)?.spec?.valuesContent ?? ''

function applyManifest({ disk }, file, base64) {
  const checksum = createHash('sha256').update(Buffer.from(base64, 'base64')).digest('hex')
  disk.addons = { ...disk.addons, [file.split('.')[0]]: checksum }
}

/** The scripts that make a cluster of machines. */
export const startScripts: Scripts = {
  ready: () => ({ arch: 'x86_64', os: 'Ubuntu 24.04', kernel: '6.8' }),
  'launch-settings': ({ machine }) => ({ artifactsUrl: machine.disk.artifactsUrl ?? '' }),
  'move-expiry'({ machine, settings, text }) {
    writeTimer(machine, text)
    machine.disk.timer.moved = Number(settings['EXPIRES_AT'])
    return { moved: true }
  },
  'set-proxy': () => ({}),
  'fetch-rke2': () => ({ started: true }),
  'install-rke2'({ machine: { disk }, settings }) {
    const fresh = disk.installed !== settings['RKE2_VERSION']
    disk.installed = settings['RKE2_VERSION']
    return { version: disk.installed, fresh }
  },
  'import-images': () => ({ images: 20 }),
  'forget-machine': () => ({ forgotten: true }),
  'write-manifests'({ machine, settings }) {
    for (const [at, file] of wordsOf(settings['FILES']).entries())
      applyManifest(machine, file, settings[`TEXT_${at}`])
    return { written: 1 }
  },
  'write-policies': () => ({ written: 1 }),
  'start-first-server'(on) {
    const { fleet, machine, settings } = on
    if (isUp(on)) return { started: false }
    const tokens = tokensOf(on)
    writeConfig(on, 'server')
    if (!machine.disk.member) createDatastore(fleet, machine, tokens)
    Object.assign(datastoreOf(fleet, machine) ?? {}, {
      ciliumManifest: settings['CILIUM_MANIFEST'],
      firstVersion: machine.disk.installed,
    })
    startRke2(machine)
    return { started: true }
  },
  'start-server'({ machine }) {
    const started = !machine.rke2
    if (started) startRke2(machine)
    return { started }
  },
  'join-server': join('server'),
  'join-agent': join('agent'),
  'register-again'({ machine }) {
    startRke2(machine)
    return { restarted: true }
  },
  'await-server'(on) {
    const { fleet, machine } = on
    const up = isHealthy(fleet, machine)
    // etcd's JSON gateway lists the members without a quorum too, unless it is asked for a linearizable answer.
    const members = machine.rke2 && machine.disk.member ? datastoreOf(fleet, machine)?.members : []
    return {
      ...{ name: nodeName(machine), unit: unitState(on), restarts: 0, tail: '' },
      ...{ etcd: up, readyz: up, voter: up, data: Boolean(machine.disk.member) },
      members: members?.map((member) => ({ ...member, learner: false })),
    }
  },
  'await-agent': (on) => ({
    unit: unitState(on),
    restarts: 0,
    joined: Boolean(on.machine.disk.datastore),
    tail: '',
  }),
  'server-ca-hash': ({ fleet, machine }) => ({ hash: datastoreOf(fleet, machine)?.ca ?? '' }),
  'publish-kubeconfig'({
    fleet,
    machine,
    settings: { ENDPOINT, PARAMETER = '', TAGS = '', KMS_KEY, REPLACE },
    writeParameter,
  }) {
    const datastore = datastoreOf(fleet, machine)
    if (!datastore) throw scriptFailure('/etc/rancher/rke2/rke2.yaml: No such file or directory')
    const published = `${ENDPOINT} ${datastore.ca} ${PARAMETER}`
    const fresh = REPLACE === 'true' || machine.disk.published !== published
    if (fresh)
      writeParameter(PARAMETER, storedKubeconfig({ server: ENDPOINT, owner: datastore.ca }), TAGS, KMS_KEY)
    machine.disk.published = published
    return { fresh }
  },
  'server-tokens'({ fleet, machine }) {
    const { token = '', agentToken = token } = (machine.disk.member && datastoreOf(fleet, machine)) || {}
    return { token: btoa(token), agentToken: btoa(agentToken) }
  },
  'find-records': ({ machine: { disk } }) => ({
    hasPublished: Boolean(disk.published),
    hasRegistries: false,
    sealed: disk.backup?.record['sealed'] ?? '',
  }),
  'find-applied': ({ fleet, machine, settings }) => ({
    versions:
      settings['VERSIONS'] && isHealthy(fleet, machine)
        ? [...new Set(Object.values(datastoreOf(fleet, machine)?.nodes ?? {}).map(({ version }) => version))]
        : [],
    expiresAt: machine.hostname ? null : Math.min(endOf(machine) / 1000, 253_402_300_799),
    backupKeep: machine.disk.backup?.everySeconds ? machine.disk.backup.keep : null,
  }),
  'add-server-name'({ machine, settings: { NAME = '' } }) {
    if (machine.disk.config && !machine.disk.config.includes(NAME)) {
      machine.disk.config += `tls-san+:\n  - ${NAME}\n`
      if (machine.rke2) startRke2(machine)
    }
    return { isStarted: Boolean(machine.rke2) }
  },
  'cilium-values': withApi(({ ciliumManifest }) => ({
    packed: gzipSync(ciliumValuesOf(ciliumManifest)).toString('base64'),
  })),
  'cilium-config': withApi((datastore, { settings: { CILIUM_MANIFEST = '', VALUES_HASH = '' } }) => {
    const changed = !datastore.ciliumManifest.includes(VALUES_HASH)
    const former = gzipSync(ciliumValuesOf(datastore.ciliumManifest)).toString('base64')
    if (changed) datastore.ciliumManifest = CILIUM_MANIFEST
    return { changed, ...(changed && { former }) }
  }),
  'cilium-agent': () => ({ endpoint: 'ready', digest: 'asked-for' }),
  'cilium-drift': () => ({ digest: 'asked-for', edits: [], count: 0 }),
  'restart-cilium': () => ({}),
  'replace-cilium-agents': () => ({}),
  'inspect-join': ({ machine }) => ({
    joinAddress: machine.disk.through ?? '',
    paths: [],
    holders: [],
    errors: [],
  }),
  'chart-policy': () => ({}),
  'await-system': () => ({ missing: [] }),
  'addon-checksums': withApi((_, { fleet, machine }) => {
    const members = Object.values(fleet.machines).filter(
      ({ disk }) => disk.datastore === machine.disk.datastore,
    )
    return Object.assign({}, ...members.map(({ disk }) => disk.addons))
  }),
  'withdraw-manifests': () => ({}),
  'update-manifest': withApi((_, { machine, settings }) => {
    applyManifest(machine, settings['FILE'], settings['TEXT'])
    return {}
  }),
  'install-volume-marks': () => ({}),
  'retire-manifests': () => ({ retired: 0 }),
  'cilium-rollout': withApi((datastore, { fleet, settings }) => {
    const [desired, available] = [Object.keys(datastore.nodes).length, readyNodesOf(fleet, datastore).length]
    const done = available === desired && desired >= Number(settings['NODE_COUNT'])
    const operators = { operators: 1, operatorsWanted: 1 }
    return { done, applied: true, desired, updated: desired, available, ...operators, unready: [], tail: '' }
  }),
  'start-times': () => ({}),
}
