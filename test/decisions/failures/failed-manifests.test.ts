import { expect, test } from '@jest/globals'
import { parseFailedManifests } from '../../../src/decisions/failures/failed-manifests.ts'

test('each file with its reason', () => {
  const message = String.raw`time="2026-12-22T15:47:55Z" level=error msg="Failed to process config: failed to process /var/lib/rancher/rke2/server/manifests/greeting.yaml: no matches for kind \"configmap\" in version \"v1\"\nfailed to process /var/lib/rancher/rke2/server/manifests/a/Web_X.yaml: Addon.k3s.cattle.io \"Web_X\" is invalid: metadata.name"`
  expect(parseFailedManifests(message)).toEqual([
    { file: 'greeting.yaml', reason: 'no matches for kind "configmap" in version "v1"' },
    { file: 'Web_X.yaml', reason: 'Addon.k3s.cattle.io "Web_X" is invalid: metadata.name' },
  ])
  expect(parseFailedManifests('')).toEqual([])
})
