import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { gunzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import {
  conformanceImage,
  conformanceManifest,
  kubernetesVersion,
} from '../../../../../src/actions/verify-ha/checks/conformance.ts'
import {
  CONFORMANCE_RUNS,
  CONFORMANCE_TESTS,
  focusOf,
} from '../../../../../src/actions/verify-ha/checks/test-runs/conformance-modes.ts'
import { evaluateConformance } from '../../../../../src/actions/verify-ha/checks/test-runs/evaluate-conformance.ts'
import {
  fileScript,
  pollScript,
  startScript,
  stopScript,
} from '../../../../../src/actions/verify-ha/checks/test-runs/test-run-scripts.ts'
import { createServer } from '../../../../platform/nodes/scripts/serving-machine.ts'
import { inVirtualTime } from '../../../../platform/nodes/scripts/virtual-clock.ts'
import { ended, podApi } from '../pod-api.ts'
import { runScript } from '../run-script.ts'

const { smoke: SMOKE, quick: QUICK, certified: CERTIFIED } = CONFORMANCE_RUNS
const IMAGE = conformanceImage('v1.35.4')
const manifestOf = (run: typeof SMOKE) => conformanceManifest(run, IMAGE, ['CriticalAddonsOnly'])
const MANIFEST = manifestOf(SMOKE)

// Names as Kubernetes 1.35 has them; the last ones are near misses.
const SPECS: [string, boolean][] = [
  ['[sig-auth] ServiceAccounts should mount projected service account token [Conformance]', true],
  [
    '[sig-network] Networking Granular Checks: Pods should function for intra-pod communication: http [NodeConformance] [Conformance]',
    true,
  ],
  [
    '[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate configmap [Conformance]',
    true,
  ],
  [
    '[sig-storage] Secrets should be consumable from pods in volume as non-root with defaultMode and fsGroup set [LinuxOnly] [NodeConformance] [Conformance]',
    true,
  ],
  [
    '[sig-network] Services should be able to change the type from ExternalName to ClusterIP [Conformance]',
    true,
  ],
  [
    '[sig-network] Networking Granular Checks: Pods should function for intra-pod communication: sctp [LinuxOnly]',
    false,
  ],
  ['[sig-node] Secrets should fail to create secret due to empty secret key [Conformance]', false],
]
test.each(SPECS)('the focus and %s', (name, wanted) => {
  expect(new RegExp(focusOf(CONFORMANCE_TESTS)).test(name)).toBe(wanted)
})

test('the manifest has hydrophone’s pod, which does not wait for tainted servers', () => {
  expect(MANIFEST).toMatchObject([
    { kind: 'Namespace', metadata: { name: 'rke2-action-conformance' } },
    { kind: 'ServiceAccount' },
    { kind: 'ClusterRoleBinding', roleRef: { name: 'cluster-admin' } },
    {
      kind: 'Pod',
      spec: {
        restartPolicy: 'Never',
        tolerations: [{ operator: 'Exists' }],
        containers: [
          {
            image: 'registry.k8s.io/conformance:v1.35.4',
            env: expect.arrayContaining([
              {
                name: 'E2E_EXTRA_ARGS',
                value:
                  '--non-blocking-taints=node-role.kubernetes.io/control-plane,CriticalAddonsOnly --minStartupPods=-1 --system-daemonsets-startup-timeout=5s',
              },
            ]),
            securityContext: { runAsNonRoot: true, allowPrivilegeEscalation: false },
          },
        ],
      },
    },
  ])
})

test('a certified run has every conformance test, one at a time, and a container that keeps its files', () => {
  const [namespace, , , pod] = manifestOf(CERTIFIED)
  expect(namespace).toMatchObject({ metadata: { name: 'rke2-action-conformance-certified' } })
  expect(pod).toMatchObject({
    spec: {
      containers: [
        {
          env: expect.arrayContaining([
            { name: 'E2E_FOCUS', value: '\\[Conformance\\]' },
            { name: 'E2E_SKIP', value: '' },
            {
              name: 'E2E_EXTRA_GINKGO_ARGS',
              value: '--timeout=240m --force-newlines --silence-skips --grace-period=3s',
            },
          ]),
        },
        { name: 'results', image: expect.stringMatching(/busybox/) },
      ],
    },
  })
})

test.each([
  ['v1.35.4+rke2r1', 'v1.35.4'],
  ['v1.36.4-rc1+rke2r1', 'v1.36.4'],
  ['v1.36.4-rc12+rke2r2', 'v1.36.4'],
  // Kubernetes' own candidates have images.
  ['v1.37.0-rc.0+rke2r1', 'v1.37.0-rc.0'],
  ['v1.37.0-alpha.1+rke2r1', 'v1.37.0-alpha.1'],
])('RKE2 %s runs the tests of Kubernetes %s', (release, version) => {
  expect(kubernetesVersion(release)).toBe(version)
})

const machine = (pod: object | undefined, options?: Parameters<typeof podApi>[2]) =>
  podApi(SMOKE, pod, options)
const start = async (programs: ReturnType<typeof machine>) =>
  (await runScript(startScript(SMOKE, MANIFEST, IMAGE, 0), programs)).answer
const poll = async (programs: ReturnType<typeof machine>, run = SMOKE) =>
  (await runScript(pollScript(run, 0), programs)).answer

test('a new cluster: the pod is created and checked in the same command', async () => {
  const created = 'grep -q conformance:v1.35.4 || exit 1'
  expect(await start(machine({ status: { phase: 'Pending' } }, { created }))).toMatchObject({
    phase: 'Pending',
    cleaned: false,
  })
})

test('the end of the pod is noticed at once', async () => {
  const { kubectl, curl } = machine(undefined)
  // The pod runs until the watch reports its end. A script that waits for the end of the watch too
  // finds the pod running again.
  const watched = `case "$*" in
    *'/pods?watch=true&fieldSelector=metadata.name%3Dconformance')
      echo '{"type":"ADDED","object":{"status":{"phase":"Running"}}}'
      touch "$0.ended"
      echo '{"type":"MODIFIED","object":{"status":{"phase":"Succeeded"}}}'
      for _ in {1..300}; do sleep 0.1; done
      rm "$0.ended"; exit ;;
    *' GET '*/pods/conformance)
      while (($#)); do case $1 in -o) file=$2 ;; esac; shift; done
      phase=Running; [ -e "$0.ended" ] && phase=Succeeded
      printf '{"status":{"phase":"%s"}}' "$phase" >"$file"; printf 200; exit ;;
  esac
  ${curl}`
  const { answer } = await runScript(pollScript(SMOKE, 30), { kubectl, curl: watched })
  expect(answer).toMatchObject({ phase: 'Succeeded', cleaned: true })
})

test('leftovers of an earlier run are deleted first', async () => {
  const created = `echo 'Error from server (AlreadyExists): object is being deleted: namespaces "x" already exists' >&2; exit 1`
  expect(await start(machine(undefined, { created }))).toMatchObject({ phase: 'Leftover' })
})

test('no run is created or resumed while one of its namespaces is being deleted', async () => {
  const { curl, ...programs } = machine({ status: { phase: 'Running' } }, { created: 'exit 9' })
  const terminating = `[[ $* != *' GET '*/namespaces/${SMOKE.namespace} ]] || { echo '{"deletionTimestamp":"x"}200'; exit; }\n${curl}`
  expect(await start({ ...programs, curl: terminating })).toMatchObject({ phase: 'Leftover' })
})

test('nothing is deleted if the API does not answer', async () => {
  const home = await mkdtemp(join(tmpdir(), 'check-'))
  const programs = machine(undefined, { created: 'echo refused >&2; exit 1' })
  await expect(runScript(startScript(SMOKE, MANIFEST, IMAGE, 0), programs, home)).rejects.toThrow(/refused/)
  expect(existsSync(join(home, 'deleted'))).toBe(false)
  await rm(home, { recursive: true })
})

// As ginkgo v2 ends a run.
const LOG = `  I1121 14:00:00.000000      25 e2e.go:109] Starting e2e run
•••

\u001b[38;5;9mSummarizing 1 Failure:\u001b[0m
  [FAIL] [sig-network] Services [It] should serve a basic endpoint from pods [Conformance]
  k8s.io/kubernetes/test/e2e/network/service.go:123

Ran 4 of 7392 Specs in 112.345 seconds
FAIL! -- 3 Passed | 1 Failed | 0 Pending | 7388 Skipped
--- FAIL: TestE2E (112.40s)`

test('failed tests are read from the log', async () => {
  const answer = await poll(machine(ended('Failed', 1), { log: LOG }))
  expect(evaluateConformance(answer, { ...SMOKE, leastTests: 4 })).toMatchObject({
    status: 'fail',
    code: 'tests-failed',
    detail: expect.stringContaining(
      '1 of 4 ([sig-network] Services [It] should serve a basic endpoint from pods [Conformance])',
    ),
  })
})

test('the error of a failed test is quoted, and the run stays until its log is read', async () => {
  const log = `Will run 4 of 7392 specs\n• [FAILED] [561.2 seconds]\n  [FAILED] in [It] - networking.go:94\n  [FAILED] failed, 1 out of 2 connections failed\n${LOG}`
  const answer = await poll(machine(ended('Failed', 1), { log }))
  expect(answer.cleaned).toBe(false)
  expect(evaluateConformance(answer, SMOKE).detail).toMatch(
    /first error: failed, 1 out of 2 connections failed$/,
  )
})

// The tests have ended, and the other container keeps their files.
const KEPT = {
  spec: { nodeName: 'pr-42-agent-1' },
  status: {
    phase: 'Running',
    containerStatuses: [
      { name: 'results', state: { running: {} } },
      { name: 'conformance', state: { terminated: { exitCode: 0, reason: 'Completed' } } },
    ],
  },
}

test('a long run reports its progress, and is kept after its end until its files are read', async () => {
  const log =
    'Will run 411 of 7392 specs\n\n\u001b[32m•\u001b[0mSS•\n• [FAILED] [3.1 seconds]\n[sig-node] Pods\n'
  const running = {
    status: { phase: 'Running', containerStatuses: [{ name: 'conformance', state: { running: {} } }] },
  }
  expect(await poll(machine(running, { log }), QUICK)).toMatchObject({
    phase: 'Running',
    total: 411,
    done: 3,
    failed: 1,
    lines: [],
  })
  const answer = await poll(machine(KEPT, { log: LOG }), QUICK)
  expect(answer).toMatchObject({ phase: 'Succeeded', cleaned: false })
})

test.each([
  ['the same tests continue', `${IMAGE} Running`, { continued: true, phase: 'Running' }],
  [
    'tests of another version are deleted',
    'registry.k8s.io/conformance:v1.34.1 Running',
    { phase: 'Leftover' },
  ],
  ['terminating tests are deleted', `${IMAGE} Running2026-11-21T15:00:00Z`, { phase: 'Leftover' }],
])('after a lost runner: %s', async (_name, earlier, expected) => {
  const { curl } = machine({ status: { phase: 'Running' } })
  const kubectl = `case "$*" in
    *' get pod conformance '*) printf %s '${earlier}' ;;
    *' create '*) echo AlreadyExists; exit 1 ;;
  esac`
  const namespaced = curl.replaceAll('rke2-action-conformance', QUICK.namespace)
  const script = inVirtualTime(startScript(QUICK, manifestOf(QUICK), IMAGE, 0))
  expect((await runScript(script, { kubectl, curl: namespaced })).answer).toMatchObject(expected)
})

test('files are read in parts that fit into an answer', async () => {
  const home = await mkdtemp(join(tmpdir(), 'check-'))
  // More than a pipe holds.
  const content = randomBytes(300_000)
  await writeFile(join(home, 'junit_01.xml'), content)
  const kubectl = `[[ $* == *'exec conformance -c results -- cat /tmp/results/junit_01.xml' ]] && cat '${home}/junit_01.xml'`
  const read = (part: number) => runScript(fileScript(QUICK, 'junit_01.xml', part), { kubectl }, home)
  const parts = [await read(0)]
  expect(parts[0]?.bytes).toBeLessThan(24_000)
  while (parts.length < (parts[0]?.answer.parts ?? 0)) parts.push(await read(parts.length))
  const packed = Buffer.concat(parts.map(({ answer }) => Buffer.from(answer.part, 'base64')))
  expect(gunzipSync(packed).equals(content)).toBe(true)
  await expect(runScript(fileScript(QUICK, 'gone', 0), { kubectl }, home)).rejects.toThrow('Command failed')
  await rm(home, { recursive: true })
})

test('an aborted run shows the last lines of its log', async () => {
  const answer = await poll(machine(ended('Failed', 2), { log: 'one\ntwo\npanic: no cluster' }))
  expect(answer).toMatchObject({
    phase: 'Failed',
    reason: 'exit code 2 Error',
    lines: ['one', 'two', 'panic: no cluster'],
  })
})

test.each([
  [
    'running',
    {
      spec: { nodeName: 'n' },
      status: { phase: 'Running', containerStatuses: [{ state: { running: {} } }] },
    },
    { phase: 'Running', reason: '', node: 'n' },
  ],
  [
    'an image that can’t be pulled',
    {
      spec: {},
      status: {
        phase: 'Pending',
        containerStatuses: [{ state: { waiting: { reason: 'ImagePullBackOff' } } }],
      },
    },
    { phase: 'Pending', reason: 'ImagePullBackOff' },
  ],
  [
    'no node for it',
    {
      spec: {},
      status: {
        phase: 'Pending',
        conditions: [
          { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: '0/6 nodes' },
        ],
      },
    },
    { phase: 'Pending', reason: 'Unschedulable 0/6 nodes' },
  ],
])('the state of the pod is reported: %s', async (_name, pod, expected) => {
  expect(await poll(machine(pod))).toMatchObject(expected)
})

test('a run without a pod is missing', async () => {
  expect(await poll(machine(undefined))).toMatchObject({ phase: 'Missing' })
})

test('a log that can’t be read is a failure', async () => {
  const answer = await poll(machine(ended('Succeeded', 0), { log: 'refused' }))
  expect(evaluateConformance(answer, { ...SMOKE, leastTests: 4 })).toMatchObject({
    status: 'fail',
    code: 'tests-not-run',
  })
})

test('a run is deleted after its end, and a failed deletion is reported', async () => {
  expect(await poll(machine(ended('Succeeded', 0), { log: LOG }))).toMatchObject({ cleaned: true })
  expect(await poll(machine(ended('Succeeded', 0), { log: LOG, deleted: '500' }))).toMatchObject({
    cleaned: false,
  })
  expect(await poll(machine({ status: { phase: 'Running' } }))).toMatchObject({ cleaned: false })
})

test('a run that nobody stops is deleted by the server that started it', async () => {
  const home = await mkdtemp(join(tmpdir(), 'check-'))
  const { settings, ...script } = startScript(SMOKE, MANIFEST, IMAGE, 0)
  const { setsid: _, ...programs } = machine({ status: { phase: 'Running' } })
  await runScript({ ...script, settings: { ...settings, LONGEST: '0' } }, programs, home)
  const deleted = () => readFile(join(home, 'deleted'), 'utf8').catch(() => '')
  while (!(await deleted()).includes(`/namespaces/${SMOKE.namespace}`)) await setTimeout(20)
  await rm(home, { recursive: true })
})

test('the server stops trying once RKE2 is uninstalled', async () => {
  const home = await mkdtemp(join(tmpdir(), 'check-'))
  const { settings, ...script } = startScript(SMOKE, MANIFEST, IMAGE, 0)
  const programs = {
    ...machine({ status: { phase: 'Running' } }, { deleted: '000' }),
    setsid: '"$@"; touch "$0.ended"',
    // At most a hundred minutes.
    sleep: 'echo >>"$0.calls"; (($(wc -l <"$0.calls") < 100)) || kill "$PPID"',
  }
  await runScript({ ...script, settings: { ...settings, LONGEST: '0' } }, programs, home)
  while (!existsSync(join(home, 'bin/setsid.ended'))) await setTimeout(20)
  expect(await readFile(join(home, 'bin/sleep.calls'), 'utf8')).toBe('\n')
  await rm(home, { recursive: true })
})

test('stopping deletes the namespace and the role binding, or fails', async () => {
  expect((await runScript(stopScript(SMOKE), machine(undefined))).answer).toEqual({ end: true })
  await expect(runScript(stopScript(SMOKE), machine(undefined, { deleted: '503' }))).rejects.toThrow(
    /HTTP 503/,
  )
})

test('the test of host ports on 127.0.0.1 is a known limit, and hides no other failure', () => {
  const hostPort =
    '[FAIL] [sig-network] HostPort [It] validates that there is no conflict between pods with same hostPort but different hostIP and protocol [LinuxOnly] [Conformance]'
  const verdict = (...failures: string[]) => {
    const lines = [
      ...failures,
      'Ran 400 of 7000 Specs in 900.1 seconds',
      `FAIL! -- ${400 - failures.length} Passed | ${failures.length} Failed | 0 Pending | 6600 Skipped`,
    ]
    const progress = { phase: 'Failed', reason: '', node: 'a', lines, causes: [], total: 400 }
    return evaluateConformance(progress as Parameters<typeof evaluateConformance>[0], QUICK)
  }
  expect(verdict(hostPort)).toMatchObject({
    status: 'warn',
    code: 'host-port-limit',
    remedy: expect.stringContaining('portmap'),
  })
  expect(verdict(hostPort, '[FAIL] [sig-node] Secrets [It] should patch a secret')).toMatchObject({
    status: 'fail',
    code: 'tests-failed',
    remedy: expect.stringContaining('The other tests pass'),
  })
})

const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.59'
const NOT_FOUND = `failed to pull and unpack image "${AGNHOST}": failed to resolve reference "${AGNHOST}": not found`

test('only the images that the tests need count as not pulled', () => {
  const waiting = (namespace, image) => ({
    metadata: { name: 'a', namespace },
    status: {
      containerStatuses: [{ image, state: { waiting: { reason: 'ErrImagePull', message: NOT_FOUND } } }],
    },
  })
  const items = [
    waiting('pods-1', AGNHOST),
    waiting('pods-1', 'webserver:404'),
    waiting('shop', 'registry.k8s.io/x'),
  ]
  const kubectl = `case "$*" in
    *pods?fieldSelector*) echo '${JSON.stringify({ items })}' ;;
    *namespaces?labelSelector=e2e-run) echo '{"items":[{"metadata":{"name":"pods-1"}}]}' ;;
  esac`
  const log =
    'Will run 5 of 9 specs\n• [FAILED] [1 seconds]\n[sig-node] Pods [It] run [Conformance] [sig-node]\nfile.go:1'
  const server = createServer({ ...machine({ status: { phase: 'Running' } }, { log }), kubectl })
  expect(server.run(pollScript(SMOKE, 0)).answer).toMatchObject({
    unpulled: [{ image: AGNHOST, cause: 'not found' }],
    failedNames: ['[sig-node] Pods run'],
  })
})

test.each([
  ['', 'image-not-pulled'],
  [`Pulled: Successfully pulled image "${AGNHOST}"`, 'tests-failed'],
])(
  'a test that ended while nobody watched is excused only if its image never came, %#',
  async (later, code) => {
    const log = `Will run 5 of 9 specs
• [FAILED] [300.1 seconds]
[sig-node] Pods
  event for a: {kubelet n} Failed: Failed to pull image "${AGNHOST}": ${NOT_FOUND}
  ${later}
Ran 5 of 9 Specs in 301.0 seconds
FAIL! -- 4 Passed | 1 Failed`
    expect(evaluateConformance(await poll(machine(ended('Failed', 1), { log })), SMOKE).code).toBe(code)
  },
)

test('a test that ignores an interruption does not use up the time for the cleanup', () => {
  expect(JSON.stringify(MANIFEST)).toContain('--grace-period=3s')
})

test.each([
  ['team.example', 'skip'],
  ['deny-unwanted-configmap-data.k8s.io', 'fail'],
])('a test that the webhook %s has refused', async (webhook, status) => {
  const log = `Will run 5 of 9 specs
• [FAILED] [1 seconds]
  [FAILED] Error creating Pod: admission webhook "${webhook}" denied the request: no owner
Ran 5 of 9 Specs in 3.0 seconds
FAIL! -- 4 Passed | 1 Failed`
  expect(evaluateConformance(await poll(machine(ended('Failed', 1), { log })), SMOKE).status).toBe(status)
})

test('a rule that refuses the tests’ own pod is quoted', async () => {
  const rule = 'admission webhook "team" denied the request: no owner'
  const programs = podApi(SMOKE, undefined, { created: `echo 'Error from server: ${rule}'; exit 1` })
  expect((await runScript(startScript(SMOKE, MANIFEST, IMAGE, 0), programs)).answer).toMatchObject({
    phase: 'Refused',
    refusals: [rule],
  })
})

test('only the namespaces of this run get a policy that allows their traffic', () => {
  const created = (name, year) =>
    JSON.stringify({ metadata: { name, uid: name, creationTimestamp: `${year}` } })
  const server = createServer({
    ...podApi(SMOKE, ended('Succeeded', 0)),
    serve: `case $1 in
      */networkpolicies) echo "$1" >>"$FAKE/calls"; echo 201 {} ;;
      */pods/conformance) if grep -qs networkpolicies "$FAKE/calls"; then touch "$FAKE/over"; echo 404 {}; else echo 200 '${created('run', 2021)}'; fi ;;
      *e2e-framework*) echo 200 '{"items":[${created('older', 2020)},${created('newer', 2022)}]}' ;;
      *) echo 200 {} ;;
    esac`,
  })
  const script = startScript(SMOKE, MANIFEST, IMAGE, 0)
  server.run({ ...script, body: `${script.body}\nuntil [ -e "$FAKE/over" ]; do /bin/sleep 0.05; done` })
  expect(
    server
      .calls()
      .match(/[\w-]+(?=.networkpolicies)/g)
      .toSorted(),
  ).toEqual(['newer', SMOKE.namespace])
})
