import { expect, test } from '@jest/globals'
import { registriesInput, secretsIn } from '../../../src/decisions/rke2/registries.ts'

const FILE = `# one mirror for all
mirrors:
  docker.io:
    endpoint:
      - https://registry.example.com:5000
    rewrite:
      "^rancher/(.*)": "mirror/rancher/$1"
  "*":
configs:
  registry.example.com:5000:
    auth:
      username: ci
      password: not-a-real-one
    tls:
      ca_file: /etc/ssl/own-ca.pem
`

const faultsOf = (given: unknown) =>
  registriesInput.safeParse(given).error?.issues.map(({ message }) => message)

test('a file is used unchanged, with its comments', () => {
  expect(registriesInput.parse(FILE)).toBe(FILE)
})

test('its passwords are known, to mask them', () => {
  expect(secretsIn(FILE)).toEqual(['not-a-real-one'])
  expect(secretsIn('mirrors: {}')).toEqual([])
})

test.each([
  ['mirror:\n  docker.io: {}\n', 'line 1: RKE2 ignores the key "mirror" here: use mirrors or configs'],
  [
    'mirrors:\n  docker.io:\n    endpoints: [https://a]\n',
    'line 3: mirrors: docker.io: RKE2 ignores the key "endpoints" here: use endpoint or rewrite',
  ],
  [
    'mirrors:\n  docker.io:\n    endpoint: https://a\n',
    'mirrors: docker.io: endpoint: must be a list of URLs',
  ],
  ['mirrors:\n  docker.io:\n    endpoint: [a.example]\n', 'must be a URL that starts with https://'],
  ['configs:\n  a.example:\n    tls: { insecure_skip_verify: "yes" }\n', 'must be true or false'],
  [
    'configs:\n  a.example:\n    username: x\n',
    'line 3: configs: a.example: RKE2 ignores the key "username" here: use auth or tls',
  ],
  ['mirrors: [\n', 'not YAML'],
  ['registries.yaml', 'there is no file registries.yaml'],
  [`# ${'x'.repeat(4096)}\nmirrors: {}\n`, 'has 4111 bytes, but the limit is 4096'],
])('%j is refused', (text, message) => {
  expect(faultsOf(text)).toEqual([expect.stringContaining(message)])
})
