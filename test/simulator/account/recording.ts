import { readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { VirtualTime } from '../virtual-time.ts'
import { BUCKET } from './bucket.ts'
import { fillTables, resumeMachines } from './copy-account.ts'
import type { Account } from './open-account.ts'

const fileOf = (name: string) => `test/fixtures/releases/${name}.json.gz`

/** Machines get their keys and register anew. */
const TRANSIENT = ['calls', 'credentials', 'identityCredentials', 'keys', 'sessions', 'nodes', 'commands']

const withCollections = (_: string, value: unknown) => {
  if (value instanceof Map) return { map: [...value] }
  return value instanceof Set ? { set: [...value] } : value
}

const toCollections = (key: string, value) => {
  if (key === 'modified' && typeof value === 'string') return new Date(value)
  if (value?.type === 'Buffer') return Buffer.from(value.data)
  if (value?.map && !Array.isArray(value)) return new Map(value.map)
  return Array.isArray(value?.set) ? new Set(value.set) : value
}

/** Writes what an account has to a fixture, with the commands that led there. */
export function writeRecording({ world, fleet, readParameter }: Account, name: string, commands: string[]) {
  const tables = Object.entries(world).filter(
    ([key, table]) => (table instanceof Map || table instanceof Set) && !TRANSIENT.includes(key),
  )
  const recording = {
    commands,
    now: world.clock.now(),
    world: { ...Object.fromEntries(tables), network: world.network },
    values: [...world.parameters.keys()].map((key) => [key, readParameter(key)]),
    fleet,
  }
  writeFileSync(fileOf(name), gzipSync(JSON.stringify(recording, withCollections)))
}

/** Gives an empty account what a fixture has, and lets its machines run on. */
export async function loadRecording(account: Account, time: VirtualTime, name: string): Promise<void> {
  const { world, fleet, bucket } = account
  const recording = JSON.parse(String(gunzipSync(readFileSync(fileOf(name)))), toCollections)
  await time.jump(recording.now - time.now())
  fillTables(world, recording.world)
  world.buckets.set(BUCKET, Object.assign(bucket, world.buckets.get(BUCKET)))
  for (const [key, value] of recording.values) {
    const parameter = world.parameters.get(key)
    if (parameter?.type === 'SecureString')
      world.parameters.set(key, { ...parameter, value: world.cipher.encrypt(value) })
  }
  Object.assign(fleet, recording.fleet)
  await resumeMachines(account)
  await time.pass(1000)
}
