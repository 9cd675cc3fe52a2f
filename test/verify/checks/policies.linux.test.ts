import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { evaluatePolicies } from '../../../src/verify/checks/policies.ts'

/** The result of free-namespace.py on an API with these answers, and the requests. */
function freeNamespace(answers) {
  const program = `${readFileSync('src/verify/checks/scripts/free-namespace.py', 'utf8')}
answers, asked = json.loads(${JSON.stringify(JSON.stringify(answers))}), []
def api(method, path, body=None):
    name = body['metadata']['name'] if body else path.split('/')[-1]
    asked.append(method + ' ' + name)
    status, text = answers.get(method + ' ' + name, [201, ''])
    return status, json.dumps(text)
print(json.dumps([*free_namespace(api, 'ns'), asked]))`
  return JSON.parse(execFileSync('python3', ['-ISc', program], { encoding: 'utf8' }))
}

test('a namespace that can’t be deleted does not stop the next run, and the API behind it is named', () => {
  const message =
    'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: the server is currently unable to handle the request'
  const terminating = {
    metadata: { creationTimestamp: '2026-01-01T00:00:00Z', deletionTimestamp: '2026-01-01T00:01:00Z' },
    status: { conditions: [{ type: 'NamespaceDeletionDiscoveryFailure', status: 'True', message }] },
  }
  const [name, broken, asked] = freeNamespace({ 'POST ns': [409, {}], 'GET ns': [200, terminating] })
  expect(name).toMatch(/^ns-[0-9a-f]+$/)
  expect(broken).toEqual(['metrics.k8s.io/v1beta1'])
  expect(asked).toEqual(['POST ns', 'GET ns', `POST ${name}`])
  expect(evaluatePolicies({ connected: [true, false, false], broken, end: true })).toMatchObject({
    status: 'warn',
    code: 'namespaces-stuck',
    detail: expect.stringContaining('metrics.k8s.io/v1beta1'),
  })
})

test('a namespace is used alone, and one of a killed run is deleted', () => {
  expect(freeNamespace({})).toEqual(['ns', [], ['POST ns']])
  const left = { metadata: { creationTimestamp: '2026-01-01T00:00:00Z' } }
  expect(freeNamespace({ 'POST ns': [409, {}], 'GET ns': [200, left] })[2]).toContain('DELETE ns')
})
