import { expect, test } from '@jest/globals'
import { changeText, configChanges } from '../../../src/decisions/node-config/config-change.ts'
import { readRequest } from '../../../src/settings/read-request.ts'

const specOf = (settings: Record<string, unknown> = {}) =>
  readRequest({ 'cluster-name': 'a', ...settings }).spec
const names = ['lb.example.com']
const same = { from: 'v1.36.6+rke2r1', to: 'v1.36.6+rke2r1', names }

test('only what differs is changed', () => {
  const former = specOf({ 'rke2-config': { 'kubelet-arg': ['max-pods=50'], debug: true } })
  const spec = specOf({ 'rke2-config': { 'kubelet-arg': ['max-pods=100'] }, 'tls-san': ['api.example.com'] })
  const { server, agent } = configChanges([former], spec, same)
  expect(server.keys).toEqual(['tls-san', 'kubelet-arg', 'debug'])
  expect(changeText(server)).toBe(
    'tls-san:\n  - lb.example.com\n  - api.example.com\nkubelet-arg:\n  - max-pods=100\n',
  )
  expect(agent).toEqual({ keys: ['kubelet-arg', 'debug'], values: { 'kubelet-arg': ['max-pods=100'] } })
})

test('the same settings change nothing', () => {
  const nothing = { keys: [], values: {} }
  expect(configChanges([specOf()], specOf(), same)).toEqual({ server: nothing, agent: nothing })
})

test('a newer release may need more, which is added to what is there', () => {
  const { server } = configChanges([specOf()], specOf(), {
    from: 'v1.36.6+rke2r1',
    to: 'v1.37.2+rke2r1',
    names,
  })
  expect(server).toEqual({ keys: ['disable+'], values: { 'disable+': ['rke2-security-responder'] } })
})
