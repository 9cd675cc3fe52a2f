import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { readyNodes } from '../../../../src/features/drills/probe-scripts.ts'
import { defineScript, pythonProgram } from '../../../../src/platform/nodes/define-script.ts'
import presetCharts from '../../../../src/platform/nodes/scripts/rke2/preset-charts.py'
import { awaitSystem, servicePool } from '../../../../src/platform/nodes/system-scripts.ts'
import { releaseTable } from './helm-releases.ts'
import { createServingMachine, NOTHING } from './serving-machine.ts'

const DNS = 'rke2-coredns-rke2-coredns'
const named = (name: string, status: object, spec = {}) => ({ metadata: { name }, spec, status })

function missingWith(scope: 'dns' | 'all', objects: object) {
  const { run, writeState } = createServingMachine([6443], {
    serve: `if body=$(cat "$FAKE/$(basename "$1")"); then echo 200 "$body"; else ${NOTHING}; fi`,
  })
  for (const [name, one] of Object.entries(objects))
    writeState(name, JSON.stringify(Array.isArray(one) ? { items: one } : one))
  return run(awaitSystem({ scope, withinSeconds: 0 })).answer.missing
}

test('all of kube-system is every chart of RKE2 and every workload, even one without pods; DNS is one pod', () => {
  const objects = {
    jobs: [
      named('helm-install-rke2-traefik', {}),
      named('helm-install-rke2-cilium', { succeeded: 1 }),
      named('of-the-user', {}),
    ],
    deployments: [named(DNS, { readyReplicas: 1 }, { replicas: 2 }), named('relay', {}, { replicas: 1 })],
    daemonsets: [
      named('cilium', { desiredNumberScheduled: 3, numberReady: 3 }),
      named('ingress', { desiredNumberScheduled: 3, numberReady: 2 }),
    ],
  }
  expect(missingWith('all', objects)).toEqual(['helm-install-rke2-traefik', DNS, 'relay', 'ingress'])
  expect(missingWith('dns', objects)).toEqual([])
})

test('with DNS alone, what the user has configured is waited for too', () => {
  const ofChart = (name, release) => ({
    ...named(name, {}, { replicas: 1 }),
    metadata: { name, annotations: { 'meta.helm.sh/release-name': release } },
  })
  const objects = {
    helmchartconfigs: [named('rke2-traefik', {}), named('rke2-cilium', {})],
    jobs: [named('helm-install-rke2-traefik', {}), named('helm-install-rke2-metrics-server', {})],
    deployments: [ofChart('renamed', 'rke2-traefik'), ofChart('hubble-relay', 'rke2-cilium')],
  }
  expect(missingWith('dns', objects)).toEqual(['helm-install-rke2-traefik', 'renamed'])
})

test('Hubble’s UI is not waited for', () => {
  expect(missingWith('all', { deployments: [named('hubble-ui', {}, { replicas: 1 })] })).toEqual([])
})

test.each([
  ['runs', [{ state: { running: {} }, restartCount: 0 }], []],
  ['has restarted', [{ state: { running: {} }, restartCount: 1 }], ['hubble-relay']],
  [
    'was stopped by its probe',
    [{ state: { running: {} }, restartCount: 1, lastState: { terminated: { exitCode: 137 } } }],
    [],
  ],
  ['is being created', [{ state: { waiting: {} } }], ['hubble-relay']],
  ['is not scheduled', undefined, ['hubble-relay']],
])('Hubble’s relay is not ready, and its pod %s', (_, containerStatuses, missing) => {
  const objects = {
    deployments: [named('hubble-relay', {}, { replicas: 1, selector: { matchLabels: { app: 'relay' } } })],
    'pods?labelSelector=app%3Drelay': [named('hubble-relay-x', { containerStatuses })],
  }
  expect(missingWith('all', objects)).toEqual(missing)
})

test.each([
  [{ jobs: [named('helm-install-rke2-coredns', {})] }, ['helm-install-rke2-coredns']],
  [{ deployments: [named(DNS, {}, { replicas: 1 })] }, [DNS]],
  [{ [DNS]: { spec: { clusterIP: '127.0.0.10' } } }, ['DNS at 127.0.0.10']],
  [{}, []],
])('DNS is missing until it answers, unless it is disabled: %j', (objects, missing) => {
  expect(missingWith('dns', objects)).toEqual(missing)
})

test('a metrics API that is not available is missing', () => {
  expect(missingWith('all', { 'v1beta1.metrics.k8s.io': { status: {} } })).toEqual(['the metrics API'])
})

test('an API that fails is missing', () => {
  const { run } = createServingMachine([6443], { serve: 'echo 500 {}' })
  expect(run(awaitSystem({ scope: 'dns', withinSeconds: 0 })).answer.missing).toEqual([
    'the API (Error from server (500))',
  ])
})

test.each(['v2', 'v2alpha1'])('the pool is created with a Cilium that serves %s', (version) => {
  const { run } = createServingMachine([6443], {
    serve: `case "$1 $2" in
*/${version}/*'pools ' | */${version}/*'cilium.io/${version}"'*172.31.255.0/24*) echo 200 '{"items":[]}';;
*) ${NOTHING};;
esac`,
  })
  expect(run(servicePool('172.31.255.0/24')).answer).toEqual({ applied: true })
})

test.each([201, 409])('a chart is created once, as soon as it has a CRD, and never changed: %i', (status) => {
  const { run, disk, calls } = createServingMachine([6443], {
    serve: `if [ "$2" ]; then echo "$2" >>"$FAKE/calls"; echo ${status} {}
elif mkdir "$FAKE/asked"; then echo 404 {}
else echo 200 {}; fi`,
  })
  mkdirSync(disk('/etc/rancher/rke2'), { recursive: true })
  writeFileSync(disk('/etc/rancher/rke2/config.yaml'), '')
  const settings = { ORDERED: 'rke2-coredns', CHART_VALUES: '{"rke2-coredns": {"a": 1}}' }
  expect(run(defineScript({ name: 'preset-charts', body: pythonProgram(presetCharts), settings })).code).toBe(
    0,
  )
  expect(JSON.parse(calls())).toMatchObject({
    metadata: { name: 'rke2-coredns' },
    spec: { valuesContent: '{"a": 1}' },
  })
})

test('a container that has crashed is reported with its error, unless a probe has killed it or it is ignored', () => {
  const { run, writeState } = createServingMachine([6443], {
    serve: `if body=$(cat "$FAKE/$(basename "$1")"); then echo 200 "$body"; else ${NOTHING}; fi`,
    kubectl: "printf '%s\\n' '+ helm install' 'Error: values are wrong:' '- replicas: not a number' '+ exit'",
  })
  const pod = (name: string, exitCode: number) => ({
    metadata: { name: `${name}-x`, ownerReferences: [{ kind: 'DaemonSet', name }] },
    status: {
      containerStatuses: [
        { name: 'c', restartCount: 2, state: { waiting: {} }, lastState: { terminated: { exitCode } } },
      ],
    },
  })
  const pods = [pod('broken', 1), pod('busy', 137), pod('known', 1)]
  const daemons = ['broken', 'busy', 'known'].map((name) => named(name, { desiredNumberScheduled: 1 }))
  writeState('pods', JSON.stringify({ items: pods }))
  writeState('daemonsets', JSON.stringify({ items: daemons }))
  expect(run(awaitSystem({ scope: 'all', withinSeconds: 0, ignored: ['known'] })).answer).toMatchObject({
    missing: ['broken', 'busy'],
    crashes: [
      { name: 'broken', runs: 3, reason: 'Error: values are wrong: - replicas: not a number', isDown: true },
    ],
  })
})

// It is waited for, because no check would notice a later crash.
test.each([
  ['x:8080/proxy/healthz/leader-election', 0, []],
  ['x:8080/proxy/healthz/leader-election', 1, ['rke2-snapshot-controller']],
  ['another:8080/proxy/healthz/leader-election', 0, ['rke2-snapshot-controller']],
])(
  'an unready snapshot controller counts only if its own probe passes: %s responds, %i restarts',
  (path, restartCount, missing) => {
    const { run, writeState } = createServingMachine([6443], {
      serve: `case $1 in
*/deployments | */pods?labelSelector=*) echo 200 "$(cat "$FAKE/$(basename "\${1%%\\?*}")")";;
*/pods/${path}) echo 200 ok;;
*/proxy/*) echo 503 {};;
*) ${NOTHING};;
esac`,
    })
    const spec = { replicas: 1, selector: { matchLabels: { app: 'snapshots' } } }
    const containerStatuses = [{ state: { running: {} }, restartCount }]
    writeState('deployments', JSON.stringify({ items: [named('rke2-snapshot-controller', {}, spec)] }))
    writeState('pods', JSON.stringify({ items: [named('x', { containerStatuses })] }))
    expect(run(awaitSystem({ scope: 'all', withinSeconds: 0 })).answer.missing).toEqual(missing)
  },
)

const JOB = 'helm-install-rke2-traefik'
const REJECTED = 'Error: UPGRADE FAILED: Service "rke2-traefik" is invalid'

/** The Job is replaced as soon as it ends, so its log can be read only once. */
function withReleases(
  revisions: string,
  options: Partial<Parameters<typeof awaitSystem>[0]> = {},
  { log = REJECTED, succeeded = 1 } = {},
) {
  const { run, writeState, calls } = createServingMachine([6443], {
    serve: `name=$(basename "\${1%%\\?*}"); echo "$name" >>"$FAKE/calls"
if body=$(cat "$FAKE/$name"); then echo 200 "$body"; else ${NOTHING}; fi
[ "$name" != log ] || rm -f "$FAKE/log"`,
  })
  writeState('jobs', JSON.stringify({ items: [named(JOB, { succeeded })] }))
  writeState('pods', JSON.stringify({ items: [named(`${JOB}-x`, { phase: 'Succeeded' })] }))
  writeState('secrets', JSON.stringify(releaseTable(revisions)))
  writeState('log', `+ helm upgrade\n${log}\n+ exit 0\n`)
  return {
    ...run(awaitSystem({ scope: 'all', withinSeconds: 0, ...options })).answer,
    calls,
  }
}

test.each([1, 0])(
  'a release that keeps failing is reported with Helm’s reason: %i Jobs have succeeded',
  (succeeded) => {
    const revisions =
      '7 rke2-traefik deployed,10 rke2-traefik failed,11 rke2-traefik pending-upgrade,9 rke2-traefik failed'
    expect(withReleases(revisions, { withinSeconds: 1 }, { succeeded })).toMatchObject({
      missing: [JOB],
      crashes: [{ name: JOB, release: 'rke2-traefik', runs: 3, reason: REJECTED }],
    })
  },
)

test('a failed release without a reason is no crash, but is named', () => {
  expect(withReleases('3 rke2-traefik failed', {}, { log: 'Upgrading' })).toMatchObject({
    missing: [JOB],
    crashes: [],
    components: { troubles: [{ name: JOB, runs: 0, why: 'the Helm release rke2-traefik is failed' }] },
  })
})

test.each([
  ['has recovered', '1 rke2-traefik failed,2 rke2-traefik deployed', {}],
  ['is the user’s', '1 shop failed', {}],
  ['is being removed', '1 rke2-traefik uninstalling', {}],
  ['is ignored', '1 rke2-traefik failed', { ignored: [JOB] }],
  ['DNS does not need', '1 rke2-traefik failed', { scope: 'dns' as const }],
])('a release that %s is not waited for', (_, revisions, options) => {
  expect(withReleases(revisions, options).missing).toEqual([])
})

test('a healthy start lists the releases seldom, and reads no log', () => {
  const { calls } = withReleases('1 rke2-traefik pending-install', { withinSeconds: 2 }, { succeeded: 0 })
  expect(calls().match(/^(secrets|log)$/gm)).toEqual(['secrets'])
})

test('a server waits without kubectl until a node is no longer Ready', () => {
  const { run } = createServingMachine([6443], {
    serve: `if mkdir "$FAKE/asked"; then status=True; else status=Unknown; fi
printf '200 {"status":{"conditions":[{"type":"Ready","status":"%s"}]}}' $status`,
    kubectl: 'exit 1',
  })
  expect(run(readyNodes(['a'])).answer).toMatchObject({ ready: 0 })
})

const UNMANAGED = 'helmcharts.helm.cattle.io/unmanaged'
const heldBy = (holder: string) => ({ metadata: { annotations: { [UNMANAGED]: holder } }, spec: {} })

test('a chart is held back until the Job of its CRDs has succeeded, even before RKE2 has written its manifests', () => {
  const { run, disk, calls } = createServingMachine([6443], {
    serve: `case $1$2 in
  *null*) echo released >>"$FAKE/calls"; echo 200 {} ;;
  *unmanaged*) echo held >>"$FAKE/calls"; echo 201 {} ;;
  *-crd) if mkdir "$FAKE/asked"; then echo 404 {}; else echo crds >>"$FAKE/calls"; echo '200 {"status":{"succeeded":1}}'; fi ;;
  *) if grep -q released "$FAKE/calls"; then echo 404 {}; else echo '200 ${JSON.stringify(heldBy('rke2-action'))}'; fi ;;
esac`,
  })
  for (const file of [
    '/etc/rancher/rke2/config.yaml',
    '/var/lib/rancher/rke2/data/v1.36/bin/kubelet',
    '/var/lib/rancher/rke2/data/v1.36/charts/rke2-traefik-crd.yaml',
  ]) {
    mkdirSync(dirname(disk(file)), { recursive: true })
    writeFileSync(disk(file), '')
  }
  symlinkSync('data/v1.36/bin', disk('/var/lib/rancher/rke2/bin'))
  const settings = { ORDERED: 'rke2-traefik', CHART_VALUES: '{"rke2-traefik": {}}' }
  run(defineScript({ name: 'preset-charts', body: pythonProgram(presetCharts), settings }))
  expect(String(calls())).toMatch(/^held\Wcrds\Wreleased/)
})

test.each([
  ['rke2-action', ['helm-install-rke2-traefik']],
  ['the user', []],
])('a chart without a Job that %s holds back is missing: %j', (holder, missing) => {
  const jobs = [named('helm-install-rke2-traefik-crd', { succeeded: 1 })]
  expect(missingWith('all', { jobs, 'rke2-traefik': heldBy(holder) })).toEqual(missing)
})
