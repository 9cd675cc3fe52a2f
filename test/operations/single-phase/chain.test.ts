import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { stringify } from 'yaml'
import { observe } from '../../simulator/observe.ts'
import { SIX } from '../../simulator/process/run-job.ts'
import { withFiles } from '../../simulator/user-files.ts'
import { after, ONE, running, start } from '../running.ts'
import { breakStep } from './break-step.ts'

// `uses chain` is a job with the six actions, of which only the first gets the options.

const configOf = (settings) => `--config '${stringify(settings)}'`

/** What a user could find on the machines, in the stored settings and in the report. */
function resultOf({ machines, account }, { outputs, scripts }) {
  const { findings, startup } = JSON.parse(readFileSync(outputs['report-path'], 'utf8'))
  const withoutIds = (value) =>
    JSON.stringify(value)?.replace(/[\w.-]+\.(internal|amazonaws\.com)|\d+(\.\d+){3}(?![\d/])/g, 'HOST')
  return {
    machines: machines('shop').map(({ name, type, version, config, image, backup, isReady, isCordoned }) => ({
      ...{ name, type, version, image, isReady, isCordoned },
      config: withoutIds(config),
      keep: backup?.keep,
    })),
    pending: JSON.parse(account.readParameter('/rke2-action/settings.shop/1')).pending,
    registries:
      account.world.parameters.has('/rke2-action/shop/registries') &&
      account.readParameter('/rke2-action/shop/registries'),
    cilium: Object.values(account.fleet.datastores).map(({ ciliumManifest }) => ciliumManifest),
    backups: observe(account).backups.length,
    scripts: scripts
      .filter(({ name }) => /^(write-|await-system)/.test(name))
      .map(({ name }) => name)
      .toSorted(),
    findings: findings.map(({ name, status }) => `${name} ${status}`),
    timed: startup?.nodes.length,
  }
}

const SETTINGS = {
  agents: 5,
  'rke2-version': 'v1.35.10+rke2r1',
  'agent-labels': 'team=shop',
  'rke2-config': { debug: true, 'node-label': ['zone=a'] },
  'cilium-values': { debug: { enabled: true } },
  'audit-policy': '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}',
  manifests: '{apiVersion: v1, kind: Namespace, metadata: {name: shop}}',
  registries: '{mirrors: {of.config: {}}}',
  join: 'serial',
  'backup-to': 's3://acme',
  'backup-every': '6h',
  'backup-keep': 5,
}
const INPUTS =
  "--servers 3 --agents 2 --rke2-version v1.35.4+rke2r1 --registries '{mirrors: {of.secret: {}}}'"
/** Only the root action applies these to a running cluster. */
const FOR_NODES = ['agent-labels', 'manifests', 'rke2-config', 'audit-policy', 'registries']
const CHANGES = Object.fromEntries(Object.entries(SETTINGS).filter(([name]) => !FOR_NODES.includes(name)))
const BACKED_UP = [`up old ${ONE}`, 'backup old --backup-to s3://acme']

test.each([
  ['a new cluster, with inputs that override config', [], SETTINGS, INPUTS],
  [
    'a cluster that exists',
    ['up shop --servers 1 --agents 1 --rke2-version v1.35'],
    CHANGES,
    INPUTS.replace(/ --registries.*/, ''),
  ],
  ['a copy', [`up old ${ONE}`, 'save old --as golden'], { from: 'golden' }, ''],
  ['an isolated restore', BACKED_UP, { 'restore-from': 's3://acme/old' }, ''],
  ['a restore with workloads', BACKED_UP, { 'restore-from': 's3://acme/old', isolate: false }, ''],
])('the six actions do what the root action does: %s', async (_, before, config, inputs) => {
  const results = []
  for (const action of ['cluster', 'chain']) {
    const played = await after(...before)
    const images = inputs ? { images: withFiles(' ./first.tar', played.directory).trim() } : {}
    const settings = configOf({ ...config, ...images, 'api-access': 'none' })
    results.push(resultOf(played, await played.ok(`uses ${action} shop ${inputs} ${settings}`)))
  }
  expect(results[1]).toEqual(results[0])
})

test('the six actions finish a removal that was interrupted', async () => {
  const { run, ok, names, fail } = await running('--servers 1 --agents 2 --balancer none')
  const repair = fail('ec2', 'TerminateInstances', 'InvalidParameterValue', ({ DryRun }) => !DryRun)
  await run('scale shop --agents 1')
  repair()
  expect(names()).toHaveLength(3)
  await ok('uses chain shop')
  expect(names()).toHaveLength(2)
})

test.each(SIX)(
  'a failure in %s is named in its output, and the post step deletes the cluster',
  async (id) => {
    const { run, account } = await start()
    breakStep(account, id)
    const { outputs, text } = await run('uses chain shop --agents 1 --teardown on-failure')
    expect(outputs['failure']).toMatch(new RegExp(`^${id}: .*(the disk is full|conformance: tests failed)`))
    expect(observe(account).resources.filter(({ cluster }) => cluster)).toEqual([])
    expect(text).not.toContain('cost money')
  },
)

/** The steps of a reusable workflow, up to this one. */
const calledUntil = (id) =>
  `uses ${['check-inputs', ...SIX.slice(0, SIX.indexOf(id) + 1)].join('+')} shop --provision-nodes:agents 1`

test.each([
  ['in a reusable workflow, and also starts the others', '', ['join-agent', 'join-server']],
  ['alone in a job of the user, whose later steps may have other settings', 'check-inputs+', []],
])('bootstrap-first-server starts the first server %s', async (_, without, started) => {
  const { ok } = await start()
  const { scripts } = await ok(calledUntil('bootstrap-first-server').replace(without, ''))
  const joins = scripts.map(({ name }) => name).filter((name) => name.startsWith('join-'))
  expect(new Set(joins)).toEqual(new Set(started))
})

test('on the runner, install-cilium creates the test pods that verify-ha then uses and deletes', async () => {
  // With a wrong clock each step loads its own modules, so it reads the account from its variables.
  const { ok, world } = await start({ clockSkew: () => 1 })
  const local = { region: world.region, mirror: {}, sources: {}, endsWithJob: false }
  const onRunner = `--check-inputs:cloud local --env:RKE2_ACTION_ACCOUNT '${JSON.stringify({ local })}'`
  const { scripts } = await ok(`${calledUntil('verify-ha')} ${onRunner}`)
  const sent = scripts.filter(({ name }) => /^check-pods-(start|stop)$/.test(name))
  expect(sent[0].settings).toMatchObject({ WITHIN: '0' })
  expect(sent.at(-1).name).toBe('check-pods-stop')
  expect(new Set(sent.map(({ settings }) => settings['NAMESPACE'])).size).toBe(1)
})

test.each(['join-servers', 'join-agents'])(
  'in a reusable workflow, a node that can’t start early fails %s',
  async (id) => {
    const { run, account } = await start()
    breakStep(account, id)
    const { outputs } = await run(calledUntil(id))
    expect(outputs['failure']).toMatch(new RegExp(`^${id}: .*the disk is full`))
  },
)

test.each([
  ['', 2],
  ['--teardown never', 2],
  ['--teardown config', 0],
])('with teardown: always in config and the input "%s", %i machines stay', async (input, left) => {
  const { ok, names } = await start()
  await ok(`uses chain shop ${ONE} ${input} --config 'teardown: always'`)
  expect(names()).toHaveLength(left)
})

test('a failure says what it leaves of a new cluster, and never deletes one that worked before', async () => {
  const { run, account, names } = await start()
  breakStep(account, 'install-cilium')
  expect((await run(`uses chain shop ${ONE}`)).text.match(/exist and cost money/g)).toHaveLength(1)
  const { exitCode } = await run('uses chain shop --teardown on-failure')
  expect([exitCode, names().length]).toEqual([1, 2])
})

test.each(['join-agents', 'verify-ha'])(
  'hold-on-failure in config keeps a cluster that fails in %s',
  async (id) => {
    const { run, account, daysLeft } = await start()
    breakStep(account, id)
    await run(`uses chain shop ${ONE} --config 'hold-on-failure: 3d'`)
    expect(daysLeft()).toEqual([3, 3])
  },
)

test.each([
  ['{teardown: always, protect: true}', /protect: true keeps shop/],
  ['images: package.json', /package\.json/],
  ['{servers: 4, jion: serial}', /servers: .* unknown key "jion"/],
])('%s is refused before anything is created', async (config, cause) => {
  const { run, names } = await start()
  const { outputs } = await run(`uses chain shop --teardown config --config '${config}'`)
  expect([outputs['failure'], names()]).toEqual([expect.stringMatching(cause), []])
})
