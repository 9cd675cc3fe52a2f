import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, jest, test } from '@jest/globals'
import { disabledManifests } from '../../../src/simulated-rke2/helm/charts.ts'
import { deployOnce } from '../../../src/simulated-rke2/helm/deploy-manifests.ts'
import { type ApiClient, ApiError } from '../../../src/simulated-rke2/kubernetes/api-client.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-deploy-'))
afterAll(() => rmSync(directory, { recursive: true }))

const configMap = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`

/** Knows no object, and wants a namespace for each, as an API server for ConfigMaps. */
function emptyApi(): { api: ApiClient; created: string[] } {
  const created: string[] = []
  return {
    created,
    api: {
      async request<Answer>(method: string, path: string, body?: unknown) {
        if (method !== 'POST') throw new ApiError(404, 'NotFound', 'not found')
        if (!path.includes('/namespaces/'))
          throw new ApiError(405, 'MethodNotAllowed', 'the server does not allow this method')
        created.push(`${path}/${(body as { metadata: { name: string } }).metadata.name}`)
        return body as Answer
      },
      async watch() {},
    },
  }
}

test('files are applied, ignored, rejected or deleted by their names, as RKE2 does', async () => {
  for (const name of [
    'app.yaml',
    'my_app.yaml',
    '.hidden.yaml',
    'coredns.yaml',
    'rke2-canal.yaml',
    'off.yaml',
  ])
    writeFileSync(join(directory, name), configMap(name.replace(/\W/g, '')))
  writeFileSync(join(directory, 'off.yaml.skip'), '')
  const { api, created } = emptyApi()
  const applied = new Map<string, string>()
  const settings = { cni: ['cilium'], ingressControllers: [], disable: [] }
  const disabled = disabledManifests(settings, 'v1.36.6+rke2r1')
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  await deployOnce(api, directory, disabled, applied)
  await deployOnce(api, directory, disabled, applied)
  expect(write.mock.calls.join()).toContain('my_app.yaml')
  expect(created).toEqual([
    '/api/v1/namespaces/default/configmaps/appyaml',
    '/apis/k3s.cattle.io/v1/namespaces/kube-system/addons/app',
  ])
  expect(readdirSync(directory).sort()).toEqual([
    '.hidden.yaml',
    'app.yaml',
    'my_app.yaml',
    'off.yaml',
    'off.yaml.skip',
  ])
})
