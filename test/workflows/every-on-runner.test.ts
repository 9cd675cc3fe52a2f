import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from '@jest/globals'
import { startLocalRunner } from '../e2e/local-runner.ts'
import { pullRequest } from './pull-request.ts'
import { asInputs, startReal } from './real.ts'
import { checkOnRunner } from './run-check.ts'
import { failingIn, inlinedCheck, resultsOfSix } from './six-steps.ts'

// It needs a directory with real releases of RKE2 in REAL_RKE2. Helm, npm and the action are real, and Docker is a stand-in.

const releases = process.env['REAL_RKE2']

const PAGE = 'built by this job'

/** Prints page.txt, and answers every request with 200. */
const SERVER = String.raw`$| = 1; $SIG{PIPE} = "IGNORE"; open PAGE, "/page.txt"; print <PAGE>, "\n";
socket S, 2, 1, 0; bind S, pack("Snx12", 2, 8080); listen S, 64;
while (accept C, S) { recv C, $_, 4096, 0; send C, "HTTP/1.0 200 OK\r\n\r\n", 0; close C }`

/** The user's repository. Its test passes if the pod runs the image that the job has built. */
const SHOP = {
  'page.txt': PAGE,
  '.npmrc': 'audit=false\nupdate-notifier=false',
  'package.json': JSON.stringify({ scripts: { test: 'kubectl --namespace shop logs deployment/shop' } }),
  'package-lock.json': JSON.stringify({ lockfileVersion: 3, packages: { '': {} } }),
  'chart/Chart.yaml': '{ apiVersion: v2, name: shop, version: 1.0.0 }',
  'chart/values.yaml': '{ replicaCount: 1, securityContext: {} }',
  'chart/templates/shop.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: {{ .Values.replicaCount }}
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: '{{ .Values.image.repository }}:{{ .Values.image.tag }}'
          command: [/usr/bin/perl, -e, ${JSON.stringify(SERVER)}]
          env: [{ name: TOKEN, value: '{{ .Values.token }}' }]
          securityContext: {{ toJson .Values.securityContext }}
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ port: 80, targetPort: {{ .Values.port | default 8080 }} }]`,
}

const HARDENED = {
  'chart/values.yaml': `replicaCount: 1
securityContext:
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
  runAsNonRoot: true
  runAsUser: 1000
  seccompProfile: { type: RuntimeDefault }`,
}

/** Runs a workflow for a fork's pull request, and checks that it leaves the runner as it was. */
async function runForFork(workflow: string, files = {}) {
  const real = startReal()
  const runner = await startLocalRunner(releases)
  try {
    for (const [name, text] of Object.entries({ ...SHOP, ...files })) {
      mkdirSync(dirname(join(real.caller, name)), { recursive: true })
      writeFileSync(join(real.caller, name), text)
    }
    const before = await runner.state()
    const run = await real.run({
      workflow,
      event: 'pull_request',
      payload: pullRequest({ repository: 'stranger/caller' }),
      enter: runner.enter,
      env: {
        AWS_EC2_METADATA_DISABLED: 'true',
        ...asInputs({ 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0] ?? '' }),
      },
    })
    expect(await runner.state()).toBe(before)
    return run
  } finally {
    runner.stop()
    real.close()
  }
}

const LONGEST_MS = 900_000

;(releases ? describe : describe.skip)('workflows on a real RKE2', () => {
  test(
    'test-pull-request installs and tests the image of a fork',
    async () => {
      const { exitCode, log } = await runForFork('test-pull-request')
      if (exitCode) throw new Error(log)
      expect(log).toContain('::set-output:: verdict=pass')
      expect(log).toContain(PAGE)
    },
    LONGEST_MS,
  )

  test(
    'pr-status-check is red with a config that a real API server refuses, and says why',
    async () => {
      const config = { 'rke2-config': { 'kube-apiserver-arg': ['feature-gates=NoSuchGate=true'] } }
      const run = await checkOnRunner({ releases, config, workflow: inlinedCheck('local') })
      expect(resultsOfSix(run)).toEqual(failingIn('bootstrap-first-server'))
      expect(run.status).toMatch(/^failure: bootstrap-first-server: suspect kube-apiserver-arg feature-gates/)
      expect(run.log).toContain('unrecognized feature gate: NoSuchGate')
    },
    LONGEST_MS,
  )

  test.each([
    [8080, /^success: /],
    [8081, /^failure: run: Service default\/shop .*port 8081/],
  ])(
    'pr-status-check builds, loads and installs an application with a secret, at port %i',
    async (port, status) => {
      const command = `docker build -t shop:pr .
rke2-action load shop:pr
helm install shop ./chart --set image.repository=shop,image.tag=pr,port=${port} --set-string token="$SHOP_TOKEN" --wait
kubectl exec deployment/shop -- /usr/bin/perl -le 'print "the pod has $ENV{TOKEN}"'
kubectl get --raw /api/v1/namespaces/default/services/shop:80/proxy/`
      const workflow = inlinedCheck('local', (steps) => {
        steps.find(({ id }) => id === 'provision-nodes').with.servers = 1
        // No test may reach the registry of the conformance tests.
        steps.find(({ id }) => id === 'verify-ha').with.profile = 'local'
      }).replace('RUN: ""', () => `RUN: ${JSON.stringify(command)}`)
      const secrets = { RKE2_RUN_ENV: 'SHOP_TOKEN=s3cr3t-of-the-shop' }
      const config = { 'logs-of': 'default', 'rke2-config': { 'ingress-controller': 'traefik' } }
      const run = await checkOnRunner({ releases, workflow, secrets, config, files: SHOP })
      expect(run.log).toContain('the pod has ***')
      expect(`${run.log}${run.summary}`).not.toContain('s3cr3t')
      expect(run.status).toMatch(status)
    },
    LONGEST_MS,
  )

  test(
    'test-hardened names the rule and the fields for a chart that RKE2 refuses',
    async () => {
      const { exitCode, log } = await runForFork('test-hardened')
      expect(exitCode).toBe(1)
      expect(log).toMatch(/PodSecurity.*restricted/)
      expect(log).toContain('securityContext.allowPrivilegeEscalation')
      expect(log).not.toMatch(/No cause was found|kernel log/)
    },
    LONGEST_MS,
  )

  test(
    'test-hardened passes once those fields are set',
    async () => {
      const { exitCode, log } = await runForFork('test-hardened', HARDENED)
      if (exitCode) throw new Error(log)
      expect(log).toMatch(/STATUS: .*deployed/)
    },
    LONGEST_MS,
  )

  test(
    'test-failover powers off a server, and counts the failed requests',
    async () => {
      const { exitCode, log } = await runForFork('test-failover')
      if (exitCode) throw new Error(log)
      expect(log).toMatch(/lose-one-server: .*- Failed requests to your application: \d+/s)
    },
    LONGEST_MS,
  )
})
