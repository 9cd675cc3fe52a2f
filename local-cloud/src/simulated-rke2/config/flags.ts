import { KEYS } from '../../../../src/decisions/rke2/rke2-keys.ts'

/** Keys by role, from RKE2's sources. Those of k3s are unknown. */
const flags = KEYS.trim()
  .split('\n')
  .map((line) => line.split(' '))
  .filter(([, type]) => type !== 'k3s')
  .map(([name = '', , roles]) => ({ name, roles }))

const all = flags.map(({ name }) => name)

/** Keys for `rke2 etcd-snapshot`. It warns about all others, even the token (as observed on v1.35.0+rke2r1). */
const snapshotFlags = [
  'debug',
  'data-dir',
  'node-name',
  ...all.filter((flag) => /^etcd-(s3|snapshot)/.test(flag)),
]

const known = {
  agent: new Set(flags.flatMap(({ name, roles }) => (roles === 'server' ? [] : name))),
  server: new Set(all),
  'etcd-snapshot': new Set(snapshotFlags),
}

export type Role = 'server' | 'agent'
/** Commands that read config.yaml. */
export type ConfigReader = keyof typeof known

export const isKnownFlag = (reader: ConfigReader, flag: string): boolean => known[reader].has(flag)

/** RKE2's warning for an unknown key, including its stray newline. */
export const unknownFlag = (flag: string): string => `Unknown flag --${flag} found in config.yaml, skipping\n`
