import { describe, expect, test } from '@jest/globals'
import * as fc from 'fast-check'
import { resolve } from '../../src/settings/resolve/resolve.ts'
import { keptNames, parseSettings, parseStored } from '../../src/settings/stored/kept-settings.ts'
import { entries } from '../../src/settings/table/inputs.ts'
import { camelCase, readSetting } from '../../src/settings/table/spec.ts'
import { EXAMPLES } from '../operations/single-phase/any-step.ts'
import { observedNothing } from './observed.ts'

const NAMES = Object.keys(entries)
const STORED = [...keptNames, 'registries']
const CHANGEABLE = STORED.filter((name) => entries[name].unset)
const ORIGINS = ['from', 'restore-from', 'isolate']

/** Settings as a user writes them, parsed. */
function parsed(written: object) {
  const read = Object.entries({ 'cluster-name': 'shop', ...written }).map(([name, value]) => {
    const setting = readSetting(name, typeof value === 'object' ? value : String(value))
    if ('faults' in setting) throw new Error(JSON.stringify(setting.faults))
    return [name, setting.value]
  })
  return Object.fromEntries(read)
}

const create = (written: object, request = {}) =>
  resolve(
    { chosen: parsed(written), names: NAMES, ...request },
    observedNothing({ isFreeCloud: true }),
    'create',
  )

/** A run on the cluster that an earlier run has left, after any restart that it needed. */
function next({ spec, changes }, written: object = {}) {
  const nothing = observedNothing({ isFreeCloud: true })
  const observed = {
    ...nothing,
    cluster: { ...nothing.cluster, stored: changes.afterRestart, progress: 'started' },
    ...{
      exists: true,
      storage: 'stored',
      current: parseStored(changes.afterRestart),
      registries: spec.registries,
    },
  }
  return resolve({ chosen: parsed(written), names: NAMES, isConfirmed: true }, observed, 'upgrade')
}

const valueIn = ({ spec }, name: string) =>
  name === 'registries' && spec.registries === '{}' ? '' : spec[camelCase(name)]
const storedIn = (resolved) => Object.fromEntries(STORED.map((name) => [name, valueIn(resolved, name)]))

const needsOf = (name: string) => EXAMPLES[name][1] ?? {}
const exampleOf = (name: string) => ({ ...needsOf(name), [name]: EXAMPLES[name][0] })

/** Checks a property of one setting, beside random others that go with it. */
function besideOthers(name: string, holds: (others: object) => void) {
  const candidates = STORED.filter((one) => one !== name && !ORIGINS.includes(one) && !(name in needsOf(one)))
  const others = fc
    .subarray(candidates, { maxLength: 4 })
    .map((names) => Object.assign({}, ...names.map(exampleOf), needsOf(name)))
    .map((some) => {
      const isValid = [some, { ...some, ...exampleOf(name) }].every((one) => !create(one).faults.length)
      return isValid ? some : needsOf(name)
    })
  void fc.assert(fc.property(others, holds), { seed: 1, numRuns: 6, examples: [[needsOf(name)]] })
}

describe.each(STORED)('%s', (name) => {
  test('stays when a run leaves it out', () => {
    besideOthers(name, (others) => {
      const first = create({ ...others, ...exampleOf(name) })
      const second = next(first)
      expect(storedIn(second)).toEqual(storedIn(first))
      expect(second.changes.changed).toEqual([])
    })
  })

  test('is the same when it is resolved twice', () => {
    besideOthers(name, (others) => {
      const written = { ...others, ...exampleOf(name) }
      const first = create(written)
      const second = next(first, written)
      expect(storedIn(second)).toEqual(storedIn(first))
      expect(second.changes.changed).toEqual([])
      expect(second.changes.afterRestart).toBe(first.changes.afterRestart)
    })
  })

  test('is kept by a backup and its restore, or its entry says why not', () => {
    const { inRestore } = entries[name]
    if (typeof inRestore !== 'function') return expect(inRestore.never).toMatch(/^[A-Z].+\.$/)
    // Only a number that deletes less than the default is inherited.
    const example = name === 'backup-keep' ? { ...needsOf(name), [name]: 50 } : exampleOf(name)
    besideOthers(name, (others) => {
      const original = create({ ...others, ...example, machines: 'ec2' })
      const settings = {
        ...parseSettings(original.changes.afterRestart),
        registries: original.spec.registries,
      }
      const restore = { original: { cluster: 'shop', place: 's3://acme/shop/1.db', settings, fixed: {} } }
      const restored = create({ isolate: false, 'restore-from': 's3://acme/shop' }, { restore })
      // RKE2 would prune the original's own snapshots.
      const expected = name === 'rke2-server-config' ? {} : valueIn(original, name)
      expect(valueIn(restored, name)).toEqual(expected)
    })
  })
})

/** The default as a user writes it. */
const writtenDefault = (name: string, value: unknown) =>
  ['balancer-timeout', 'backup-every'].includes(name) ? `${value}s` : value

test.each(CHANGEABLE)('setting and then unsetting %s gives the default', (name) => {
  besideOthers(name, (others) => {
    const { [name]: _, ...rest } = others
    const usual = valueIn(create(rest), name)
    const set = next(create(rest), exampleOf(name))
    const word = entries[name].unset === 'none' ? 'none' : writtenDefault(name, usual)
    expect(valueIn(next(next(set, { [name]: word })), name)).toEqual(usual)
  })
})

test('an empty expose-cidrs of an earlier release still follows allowed-cidrs', () => {
  expect(parseSettings('{"expose-cidrs": []}')).toEqual({ 'expose-cidrs': ['allowed-cidrs'] })
  expect(next(create({ expose: 80, 'expose-cidrs': [] })).spec.exposeCidrs).toEqual([])
})
