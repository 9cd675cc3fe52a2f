import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { changedCiliumValues, ciliumSettings } from '../../../src/decisions/cilium/cilium-settings.ts'
import {
  type CiliumOptions,
  ciliumValues,
  helmChartConfig,
} from '../../../src/decisions/cilium/cilium-values.ts'

const usual: CiliumOptions = {
  hubble: true,
  wireguard: true,
  servers: 3,
  agents: 3,
  ciliumValues: {},
  mesh: 'none',
}

const contentOf = (options: CiliumOptions): string =>
  parse(helmChartConfig(ciliumValues(options))).spec.valuesContent

test.each<[string, Partial<CiliumOptions>]>([
  ['defaults', {}],
  ['nothing', { hubble: false, wireguard: false }],
  ['a tailnet', { mesh: 'tailscale', wireguard: false }],
  ['Hubble without its UI', { ciliumValues: { hubble: { ui: { enabled: false } } } }],
  ['IPsec', { wireguard: false, ciliumValues: { encryption: { enabled: true, type: 'ipsec' } } }],
  [
    'values of all kinds',
    { ciliumValues: { MTU: 1400, operator: { replicas: 3 }, a: { b: ['yes', 12] }, c: {} } },
  ],
])('the settings of a running cluster are read from its values: %s', (_, some) => {
  const options = { ...usual, ...some }
  const read = ciliumSettings(contentOf(options), options)
  expect(ciliumValues({ ...options, ...read })).toEqual(ciliumValues(options))
  expect(read).toMatchObject({ hubble: options.hubble, wireguard: options.wireguard })
})

test('a cluster of one node gets a second replica of the operator with its second node', () => {
  const one = contentOf({ ...usual, servers: 1, agents: 0 })
  expect(ciliumSettings(one, { servers: 1, agents: 1 })).toEqual({
    hubble: true,
    wireguard: true,
    ciliumValues: {},
  })
})

test('changed values are named', () => {
  expect(changedCiliumValues(usual, usual)).toEqual([])
  expect(
    changedCiliumValues(usual, {
      ...usual,
      wireguard: false,
      ciliumValues: { hubble: { ui: { enabled: false } } },
    }),
  ).toEqual(['encryption.enabled', 'encryption.type', 'hubble.ui.enabled'])
})
