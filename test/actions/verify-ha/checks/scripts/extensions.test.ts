import { expect, test } from '@jest/globals'
import { fromApiScript } from '../../../../../src/actions/verify-ha/checks/connections/path-scripts.ts'
import { listOf, withApi } from './fake-api.ts'

// The objects have the shapes that RKE2's charts and common add-ons use.

const GONE = { service: { namespace: 'shop', name: 'gone' } }
// It listens, with a certificate that this bundle doesn't vouch for.
const LISTENING = { url: 'https://127.0.0.1:6443/', caBundle: btoa('unreadable') }

const webhook = (name, resource, more = {}) => {
  const [resources, group = ''] = resource.split('@')
  const rules = [{ apiGroups: [group], operations: ['CREATE', 'UPDATE'], resources: [resources] }]
  return { metadata: { name }, webhooks: [{ name, rules, clientConfig: GONE, ...more }] }
}
const failing = (name, why = 'not found') => [
  500,
  {
    message: `Internal error occurred: failed calling webhook "${name}": failed to call webhook: Post "https://x": ${why}`,
  },
]
const namespace = (name, labels = {}) => ({ metadata: { name, labels } })

function probe(routes, ...webhooks) {
  const machine = withApi({
    ...routes,
    '*/validatingwebhook*': listOf(...webhooks),
    '*/namespaces?limit*': listOf(
      namespace('a', { mesh: 'on' }),
      namespace('default'),
      namespace('webhook-7', { 'e2e-run': '1' }),
    ),
  })
  const script = fromApiScript('test', [])
  const { answer, stdout } = machine.run(script)
  const writes = machine.calls().match(/^\S+(?= \{)/gm) ?? []
  expect(writes.filter((path) => !path.endsWith('?dryRun=All'))).toEqual([])
  return { found: script.answer.parse(answer ?? stdout).extensions, writes }
}

test('the API server’s verdict on a certificate counts, and not ours', () => {
  const hook = webhook('hook', 'deployments@apps', { clientConfig: LISTENING })
  expect(probe({}, hook)).toEqual({
    found: [],
    writes: ['6443/apis/apps/v1/namespaces/default/deployments?dryRun=All'],
  })
  expect(probe({ '*dryRun*': failing('hook', 'x509: legacy Common Name') }, hook).found).toMatchObject([
    {
      error: 'creating deployments in default fails: failed calling webhook "hook": x509: legacy Common Name',
    },
  ])
})

test.each([400, 403, 500])('a policy engine that refuses everything with %i has answered', (status) => {
  const denial = [status, { message: 'admission webhook "engine" denied the request' }]
  expect(probe({ '*dryRun*': denial }, webhook('engine', '*@*', { clientConfig: LISTENING }))).toMatchObject({
    found: [],
    writes: { length: 4 },
  })
})

test('an error belongs to the webhook that it names', () => {
  const { found } = probe(
    { '*dryRun*': failing('dead') },
    webhook('alive', 'namespaces', { clientConfig: LISTENING }),
    webhook('dead', 'namespaces'),
  )
  expect(found).toMatchObject([
    { name: 'ValidatingWebhookConfiguration dead', finding: 'its Service shop/gone does not exist' },
  ])
})

test('a dead webhook that nothing calls is not mentioned', () => {
  const unused = [
    webhook('fails-open', 'pods', { failurePolicy: 'Ignore' }),
    webhook('no-namespace', 'pods', { namespaceSelector: { matchLabels: { inject: 'on' } } }),
    webhook('no-object', 'pods', {
      objectSelector: { matchExpressions: [{ key: 'inject', operator: 'Exists' }] },
    }),
    webhook('of-conformance', 'pods', { clientConfig: { service: { namespace: 'webhook-7', name: 'x' } } }),
  ]
  expect(probe({}, ...unused)).toEqual({ found: [], writes: [] })
})

test('an injector is called in a namespace that has asked for it', () => {
  const injector = webhook('mesh', 'pods', { namespaceSelector: { matchLabels: { mesh: 'on' } } })
  expect(probe({ '*/a/pods?dryRun*': failing('mesh') }, injector).found[0].error).toMatch(
    /^creating pods in a fails/,
  )
})

test.each([
  ['no request without objects', [], /^$/],
  ['an update of an object', [{ metadata: { namespace: 'a', name: 'web' } }], /^updating orders.web fails/],
])('a dead webhook for custom resources gets %s', (_name, objects, error) => {
  const routes = {
    "*'/apis/shop '": [200, { preferredVersion: { groupVersion: 'shop/v1' } }],
    "*'/apis/shop/v1 '": [200, { resources: [{ name: 'orders', verbs: ['list', 'patch'] }] }],
    '*/orders?limit*': listOf(...objects),
    '*/namespaces/a/orders/web*': failing('operator'),
  }
  expect(probe(routes, webhook('operator', '*/*@shop')).found[0].error).toMatch(error)
})

test.each([
  ['passes without objects, as in RKE2’s snapshot chart', listOf(), []],
  ['passes if it is not established', [404, {}], []],
  ['passes while its cache fills', [429, { message: 'storage is (re)initializing' }], []],
  ['fails if they can’t be listed', [500, { message: 'no converter' }], [{ error: 'no converter' }]],
])('a CRD whose conversion webhook is missing %s', (_name, listed, found) => {
  const spec = {
    ...{ group: 'shop', names: { plural: 'a' }, versions: [{ name: 'v2', served: true }] },
    conversion: { strategy: 'Webhook', webhook: { clientConfig: GONE } },
  }
  const routes = {
    '*/customresourcedefinitions/a*': [200, { spec }],
    '*/customresourcedefinitions*': listOf({ metadata: { name: 'a', managedFields: [{ 'f:webhook': {} }] } }),
    '*/apis/shop/v2/a*': listed,
  }
  expect(probe(routes).found).toMatchObject(found)
})

test.each([
  [2020, 'unready'],
  [2999, 'starting'],
])('an aggregated API whose only pod is from %i is %s', (year, pods) => {
  const { found } = probe({
    '*/apiservices*': listOf({
      metadata: { name: 'v1.metrics' },
      spec: { ...GONE, group: 'metrics', version: 'v1' },
    }),
    '*/apis/metrics/v1*': [503, { message: 'service unavailable' }],
    '*/services/gone*': [200, { metadata: GONE.service, spec: { selector: { a: 'b' } } }],
    '*/shop/pods*': listOf({ metadata: { creationTimestamp: `${year}-01-01T00:00:00Z` } }),
  })
  expect(found).toMatchObject([{ kind: 'api', error: 'service unavailable', pods }])
})
