import { expect, test } from '@jest/globals'
import { sbomOfBundles } from '../../bin/build/sbom.mjs'

const component = (name: string) => ({
  'bom-ref': name,
  scope: 'optional',
  purl: `pkg:npm/${name}`,
  properties: [{ name: 'cdx:npm:package:development', value: 'true' }],
})
const SBOM = {
  bomFormat: 'CycloneDX',
  metadata: { component: { 'bom-ref': 'rke2-action@1.2.3', name: 'checkout-folder' } },
  components: ['@scope/one@1.0.0', 'jest@30.0.0', 'ms@2.1.3'].map(component),
  dependencies: [
    { ref: 'rke2-action@1.2.3', dependsOn: ['@scope/one@1.0.0', 'jest@30.0.0'] },
    { ref: '@scope/one@1.0.0', dependsOn: ['ms@2.1.3', 'jest@30.0.0'] },
    { ref: 'jest@30.0.0', dependsOn: [] },
    { ref: 'ms@2.1.3', dependsOn: [] },
  ],
}

test('contains the bundled packages only', () => {
  const notices = 'These:\n\n  @scope/one@1.0.0 (MIT)\n  local/data (Apache License)\n  ms@2.1.3 (MIT)\n'
  expect(sbomOfBundles(notices, SBOM)).toEqual({
    bomFormat: 'CycloneDX',
    metadata: { component: { 'bom-ref': 'rke2-action@1.2.3', name: 'rke2-action' } },
    components: ['@scope/one@1.0.0', 'ms@2.1.3'].map((name) => ({
      'bom-ref': name,
      scope: 'required',
      purl: `pkg:npm/${name}`,
    })),
    dependencies: [
      { ref: 'rke2-action@1.2.3', dependsOn: ['@scope/one@1.0.0', 'ms@2.1.3'] },
      { ref: '@scope/one@1.0.0', dependsOn: ['ms@2.1.3'] },
      { ref: 'ms@2.1.3', dependsOn: [] },
    ],
  })
})

test('a bundle built with other versions than the lock file has is an error', () => {
  expect(() => sbomOfBundles('  ms@2.0.0 (MIT)\n', SBOM)).toThrow('package-lock.json lacks ms@2.0.0')
})
