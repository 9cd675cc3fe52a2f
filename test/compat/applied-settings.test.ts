import { expect, test } from '@jest/globals'
import { settingsInTags } from '../../src/compat/decisions/applied-settings.ts'
import { describeUnapplied, unappliedChange } from '../../src/decisions/settings/desired-settings.ts'
import { entries } from '../../src/decisions/settings/inputs.ts'
import { UNKNOWN } from '../../src/decisions/settings/kept-settings.ts'
import { defaults } from '../../src/decisions/settings/spec.ts'
import { earlierTags } from './earlier-tags.ts'

const find = (tags: Record<string, string>, chosen = {}) => settingsInTags(tags, [chosen, defaults()])

test('the settings of a cluster of the first releases are found by their hashes', () => {
  const known = find(earlierTags)
  for (const [name, value] of Object.entries(known))
    expect({ [name]: value }).toEqual({ [name]: defaults()[name] })
  expect(known).toMatchObject({ ttl: 4 * 3600, storage: 'local', 'tls-san': [], 'pod-security': undefined })
  // Those that topology selected have no hash, and are read from the machines.
  for (const name of ['mesh', 'balancer', 'network']) expect(known).not.toHaveProperty(name)
})

test('other values are found if there are few, or if the run has them too', () => {
  const tags = { 'rke2-action:settings-1': 'volume-size=1a6562 balancer=30a092 ttl=daa603 image=000000' }
  expect(find(tags)).toEqual({ 'volume-size': 50, balancer: 'none', ttl: 8 * 3600, image: UNKNOWN })
  const own = { 'rke2-action:settings-1': 'tls-san=44136f' }
  expect(find(own)['tls-san']).toBe(UNKNOWN)
  expect(find(own, { 'tls-san': {} })).toMatchObject({ 'tls-san': {} })
})

test('a cluster that is older than storage and rke2-config has none', () => {
  const tags = { 'rke2-action:settings-1': 'tls-san=4f53cd' }
  expect(find(tags)).toMatchObject({ storage: 'none', 'rke2-config': {} })
  // The action provision-nodes has no tls-san, so nothing is known about them.
  expect(find({ 'rke2-action:settings-1': 'ttl=5be21f' })).toEqual({ ttl: 4 * 3600 })
})

test('a tag from an older release does not override newer values', () => {
  const older = { ...earlierTags, 'rke2-action:settings-9': 'ttl=daa603' }
  expect(find(older)).toMatchObject({ ttl: 4 * 3600 })
})

test('each changed setting is listed with how to apply it', () => {
  const text = describeUnapplied('pr-42', ['pod-security', 'tls-san'])
  expect(text).toContain(`\n  pod-security: ${unappliedChange('pod-security')?.advice}`)
  expect(text).toContain('\n  tls-san: only nodes that join in this run get the new value')
})

test('what upgrade applies is an input of it', () => {
  const applied = Object.entries(entries).filter(
    ([, { onChange }]) => typeof onChange === 'object' && onChange.restarts,
  )
  expect(applied.length).toBeGreaterThan(0)
  expect(applied.filter(([, { actions }]) => !actions.includes('upgrade'))).toEqual([])
})
