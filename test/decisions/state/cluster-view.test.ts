import { expect, test } from '@jest/globals'
import { hasEverRun, viewOf } from '../../../src/decisions/state/cluster-view.ts'

const [SOON, NEVER] = ['2027-01-01T00:00:00Z', '9999-12-31T23:59:59Z']
const found = (kind: string, expiry: string, more = {}) => ({
  kind: { name: kind },
  resources: [
    {
      id: kind,
      name: kind,
      tags: { 'rke2-action:cluster': 'shop', 'rke2-action:expires-at': expiry, ...more },
    },
  ],
})

test.each([
  ['a role', found('roles', NEVER), true],
  ['a node on an own machine', found('hybrid nodes', NEVER, { 'rke2-action:index': '1' }), true],
  ['a machine that has only registered', found('hybrid nodes', NEVER), false],
  ['an activation', found('activations', NEVER), false],
  [
    'a claim’s volume, with the tags of its StorageClass',
    found('volumes', NEVER, { 'ebs.csi.aws.com/cluster': 'true' }),
    false,
  ],
])('the protection of %s', (_, one, overrules) => {
  expect(viewOf('shop', [found('parameters', SOON), one]).isProtected).toBe(overrules)
  expect(viewOf('shop', [one]).isProtected).toBe(true)
})

test.each([
  ['a server has published it', { token: {} }, 3, [false, true], true],
  ['its creation was interrupted', { token: {} }, 1, [false], false],
  ['no server answers', { token: {} }, 1, [], undefined],
  ['one server of two answers', { token: {} }, 2, [false], undefined],
  ['no server answers, and the token is missing too', {}, 1, [], true],
  ['a run has continued it while it worked', { token: { 'rke2-action:started-by': 'nobody' } }, 0, [], true],
  ['its servers are gone, but not its volumes', { token: {}, hasVolumes: true }, 0, [], true],
  ['only the volumes of a deleted one exist', { hasVolumes: true }, 0, [], false],
  ['nothing exists', {}, 0, [], false],
])('a cluster without a kubeconfig: %s', (_, view, servers, published, expected) => {
  expect(hasEverRun(view, { servers, published })).toBe(expected)
})
