import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { gzipSync, unzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { attempt } from '../../src/runtime/attempt.ts'
import { entries } from '../../src/settings/table/inputs.ts'
import { dockerFiles, imageOf, writeArchive } from '../features/container-images/make-archive.ts'
import { invited, KEY } from '../features/own-machines/invited.ts'
import { issueCertificate } from '../issue-certificate.ts'
import { current } from '../simulator/process/current.ts'
import { loadProgram } from '../simulator/process/load-program.ts'
import { keyOf, MAIN } from './stack.ts'
import { withStack } from './with-stack.ts'

const MARKER = 'marker7431'
// The runner takes these lines out of the log.
const MASKING = /^::add-mask::.*/gm

const object = (kind: string, rest: object, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name: 'shop', namespace: 'default' },
  ...rest,
})

const COMPANY_CA = issueCertificate([MARKER]).cert

/** The inputs that take free text, each with a marker. `round` makes the values differ, so that a run has a change to describe. */
function settingsOf(round: number) {
  const secret = `${MARKER}-${round}`
  const url = (host: string) => `https://ci:${secret}@${host}/${secret}`
  const manifests = [
    object('Secret', { stringData: { password: secret } }),
    object('ConfigMap', {
      data: { repository: `https://acme@dev.azure.com/${secret}`, POSTGRES_PASSWORD: 'test' },
    }),
    object('SealedSecret', { spec: { encryptedData: { password: secret } } }, 'bitnami.com/v1alpha1'),
  ]
  return {
    'artifact-url': url('mirror.example'),
    'channel-url': url('channels.example'),
    'address-url': url('address.example'),
    'node-proxy': `http://ci:${secret}@proxy.example:3128`,
    'node-ca': `${secret}\n${COMPANY_CA}`,
    'node-setup': `export DB_PASS=${secret}`,
    'node-groups': [{ name: 'db', count: 1, 'node-setup': `echo ${secret}` }],
    'rke2-config': { 'kubelet-arg': [`root-dir=/var/lib/kubelet`], 'etcd-extra-env': [`PASSWORD=${secret}`] },
    'rke2-server-config': { 'etcd-s3-secret-key': secret },
    'rke2-agent-config': { 'kubelet-arg': [`provider-id=${secret}`] },
    registries: { configs: { 'registry.example': { auth: { username: 'ci', password: secret } } } },
    'audit-policy': object('Policy', { rules: [{ level: 'None', users: [secret] }] }, 'audit.k8s.io/v1'),
    'pod-security': JSON.stringify({
      apiVersion: 'apiserver.config.k8s.io/v1',
      kind: 'AdmissionConfiguration',
      plugins: [
        {
          name: 'PodSecurity',
          configuration: {
            apiVersion: 'pod-security.admission.config.k8s.io/v1',
            kind: 'PodSecurityConfiguration',
            exemptions: { usernames: [MARKER], namespaces: ['kube-system'] },
          },
        },
      ],
    }),
    manifests: manifests.map((one) => JSON.stringify(one)).join('\n---\n'),
    'cilium-values': { podAnnotations: { note: secret } },
    'server-labels': `note=${MARKER}`,
    'server-taints': `note=${MARKER}:PreferNoSchedule`,
  }
}

/** A text, and whatever base64 and compression make of its parts. */
function* readingsOf(text: string, depth = 3): Iterable<string> {
  yield text
  if (!depth) return
  for (const [part] of text.matchAll(/[A-Za-z0-9+/]{12,}=*/g)) {
    const bytes = Buffer.from(part, 'base64')
    yield* readingsOf((attempt(() => unzipSync(bytes)) ?? bytes).toString('latin1'), depth - 1)
  }
}

const textsIn = (value: unknown): string[] => {
  if (Buffer.isBuffer(value)) return [value.toString('latin1')]
  if (value instanceof Map || value instanceof Set) return [...value].flatMap(textsIn)
  if (typeof value === 'object')
    return Object.entries(value ?? {})
      .flat()
      .flatMap(textsIn)
  return typeof value === 'string' ? [value] : []
}

const withMarker = (texts: string[]) =>
  texts.filter((text) => [...readingsOf(text)].some((one) => one.includes(MARKER)))

test('every input that is marked as free text gets a marker', () => {
  const free = Object.keys(entries).filter((name) => entries[name].isFreeText)
  // Only own machines have this one, so it has a test of its own.
  expect(free.filter((name) => !(name in settingsOf(0)))).toEqual(['tailscale-server'])
})

test('a key of Tailscale is not taken for the name of its parameter', async () => {
  const { run } = await withStack()
  const { exitCode, text } = await run(`plan shop --topology edge --tailscale-key tskey-auth-${MARKER}`)
  expect([exitCode, text.includes('not the key itself'), text.includes(MARKER)]).toEqual([2, true, false])
})

test('nothing that the user wrote is readable in the account, or in a log', async () => {
  const { actAs, ok, world, account, directory } = await withStack()
  const [first, second] = [1, 2].map((round) => {
    const file = join(directory, `cluster-${round}.json`)
    writeFileSync(file, JSON.stringify(settingsOf(round)))
    return file
  })
  const part = gzipSync(JSON.stringify({ ending: 'exited', code: 0, stdout: MARKER })).toString('base64')
  const requests = gzipSync('0 probe ok 2\n200 end\n').toString('base64')
  Object.assign(account.scripts, {
    exec: () => ({ parts: 1, part, end: true }),
    'service-address': () => ({ address: '10.43.0.20', end: true }),
    'probe-start': () => ({ end: true }),
    'request-log': () => ({ parts: 1, part: requests, end: true }),
  })
  const image = writeArchive(join(directory, 'shop.tar'), dockerFiles({ 'shop:pr': imageOf(['app']) }))
  const start = '--servers 3 --rke2-version v1.36.4+rke2r1 --ttl 1d'
  actAs(MAIN)
  const found: string[] = []
  for (const line of [
    `plan shop --config ${first} ${start}`,
    `uses cluster shop --config ${first} ${start} --backup-to s3://acme`,
    `plan shop --config ${second}`,
    `up shop --config ${second}`,
    `upgrade shop --rke2-version v1.37.4+rke2r1 --probe http://shop.default/${MARKER}?key=${MARKER}`,
    'verify shop',
    `load shop ${image}`,
    `exec shop --on all -- echo ${MARKER}`,
    'logs shop',
    'scale shop --servers 5',
    'backup shop',
    'up restored --restore-from s3://acme/shop --servers 1',
    'save shop --as saved',
    'up copy --from saved --ttl 1d',
    'list',
    'sweep',
    'down shop',
  ]) {
    const { text, outputs } = await ok(line)
    // The output of exec is what the user has asked for.
    const printed = line.startsWith('exec')
      ? []
      : [...text.replaceAll(MASKING, '').split('\n'), ...textsIn(outputs)]
    found.push(
      ...withMarker([...printed, ...textsIn([world, account.bucket])]).map(
        (one) => `${line}: ${one.slice(0, 200)}`,
      ),
    )
    if (found.length) break
  }
  expect(found).toEqual([])
  // Whoever may read the account can decrypt a parameter that has AWS's default key.
  const encrypted = [...world.parameters.values()].filter(({ type }) => type === 'SecureString')
  expect(new Set(encrypted.map(({ keyId }) => keyId))).toEqual(new Set([keyOf(world)]))
  expect(withMarker(account.sent.flatMap(textsIn)).length).toBeGreaterThan(10)
}, 120_000)

test('the input of exec is not readable in the account, or in a log', async () => {
  const program = await loadProgram()
  const shared = (isAction: boolean) => {
    Object.assign(current.running.process, { stdin: new PassThrough().end(MARKER) })
    return program.shared(isAction)
  }
  const { ok, world, account } = await withStack({ program: { ...program, shared } })
  const part = gzipSync(JSON.stringify({ ending: 'exited', code: 0, readInput: true })).toString('base64')
  Object.assign(account.scripts, {
    'write-input-part': () => ({}),
    'join-input': () => ({}),
    exec: () => ({ parts: 1, part, end: true }),
  })
  await ok('up shop --servers 1 --agents 0')
  const { text } = await ok('exec shop --on all -- cp /dev/stdin password')
  expect(withMarker([text, ...textsIn([world, account.bucket])])).toEqual([])
  expect(withMarker(account.sent.flatMap(textsIn))).not.toEqual([])
})

test('the URL of a Tailscale server is not readable in the account, or in a log', async () => {
  const options = `--topology edge --servers 1 --agents 0 --ttl 4h --tailscale-key ${KEY}`
  const { ok, world, account } = await invited(options, ['server-1'])
  const { text } = await ok(`up site ${options} --tailscale-server https://headscale.example/${MARKER}`)
  expect(withMarker([text, ...textsIn([world, account.bucket])])).toEqual([])
  expect(withMarker(account.sent.flatMap(textsIn))).not.toEqual([])
})
