import type { Arbitrary } from 'fast-check'
import * as fc from 'fast-check'
import { BUILDS } from '../simulator/user-files.ts'

export type Options = Record<string, string>

/** The values that sequences give. A default is among them where it takes back another value, or that of a config file. */
const VALUES = {
  servers: ['1', '3'],
  agents: ['1', '2', '0'],
  'node-groups': [
    '[{name: db, count: 1, instance-type: m7i.large}]',
    '[{name: db, count: 2, instance-type: m7i.large}]',
    '[{name: db, count: 1, instance-type: m7i.large}, {name: web, count: 1, instance-type: m6i.xlarge}]',
    '[{name: agents, count: 1}, {name: db, count: 1, instance-type: m7i.large}]',
    '[{name: agents, count: 0}, {name: db, count: 0}, {name: web, count: 1, instance-type: m6i.xlarge}]',
  ],
  'server-instance-type': ['m7i.large', 'm6i.xlarge'],
  'agent-instance-type': ['m7i.large', 'm6i.xlarge'],
  'volume-size': ['40', '100'],
  'server-labels': ['team=shop', 'team=ops'],
  'agent-labels': ['team=web', 'team=data'],
  'rke2-config': [
    '{kubelet-arg: [max-pods=200], debug: true}',
    '{debug: true}',
    '{kubelet-arg: [max-pods=150], protect-kernel-defaults: false}',
  ],
  'rke2-version': ['v1.34', 'v1.35', 'v1.36'],
  'artifact-url': ['https://mirror.internal/rke2'],
  balancer: ['none'],
  ttl: ['90m', '47h', '30d', '7m', '4h'],
  protect: ['true', 'false'],
  teardown: ['on-failure', 'always', 'never'],
  'node-setup': ['echo one', 'echo two'],
  images: Object.keys(BUILDS),
  'backup-to': ['s3://acme'],
  'backup-every': ['6h', '1d'],
  'backup-keep': ['2', '5'],
  confirm: ['shop'],
  isolate: ['false'],
  restart: ['true'],
  'dry-run': ['true'],
  'delete-saved': ['golden'],
}

export type Name = keyof typeof VALUES

/** Each option with its chance in percent. Shrinking leaves them out. */
export function options(chances: Partial<Record<Name, number>>, always: Options = {}): Arbitrary<Options> {
  const each = Object.entries(chances).map(([name, chance]) =>
    fc
      .tuple(fc.nat(99), fc.constantFrom(...VALUES[name]))
      .map(([dice, value]) => (dice >= 100 - chance ? [[name, value]] : [])),
  )
  return fc.tuple(...each).map((entries) => {
    const given: Options = { ...always, ...Object.fromEntries(entries.flat()) }
    // These can't be given together, and such a command would end before it reaches the account.
    const excluded = [
      ...(given['node-groups'] ? ['agents', 'agent-instance-type', 'agent-labels'] : []),
      ...(given['protect'] === 'true' ? ['ttl'] : []),
    ]
    return Object.fromEntries(Object.entries(given).filter(([name]) => !excluded.includes(name)))
  })
}
