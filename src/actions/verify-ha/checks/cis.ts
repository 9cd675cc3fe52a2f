import { allOf } from '../../../runtime/all-of.ts'
import { firstLines, shorten } from '../../../runtime/name-ranges.ts'
import { isOrAre, pluralize } from '../../../runtime/pluralize.ts'
import readReport from './scripts/check-cis-report.py'
import { runTests } from './test-runs/test-run.ts'
import { LABELS, privilegedNamespace, testPod } from './test-runs/test-run-manifest.ts'
import type { TestProgress } from './test-runs/test-run-scripts.ts'
import type { TestRun } from './test-runs/test-suite.ts'
import { type Check, fail, noServers, pass, type Verdict } from './verdict/check.ts'

export const cis: Check = {
  name: 'cis',
  concerns: ['rke2'],
  claim: 'A server and an agent pass kube-bench’s CIS benchmark.',
  onRequest: true,
  ifHardened: true,
  async run({ context, nodes }) {
    const { servers, agents } = await nodes()
    if (!servers.length) return noServers()
    const image = context.cisImage ?? KUBE_BENCH
    const roles = agents.length ? (['server', 'agent'] as const) : (['server'] as const)
    const verdicts = roles.map((role) => {
      const run = runOn(role)
      return runTests({
        context,
        run,
        servers,
        image,
        manifest: cisManifest(run, role, image),
        directory: undefined,
        evaluate: (progress) => evaluateCis(progress, image),
      })
    })
    return combine(await allOf(verdicts))
  },
}

const KUBE_BENCH = 'docker.io/aquasec/kube-bench:v0.15.6'

/** kube-bench's newest benchmark for RKE2. It calls its test files `targets`; the `policies` target has only manual controls. */
const BENCHMARK = 'rke2-cis-1.8'
type CisRole = 'server' | 'agent'
const TARGETS: Readonly<Record<CisRole, string>> = { server: 'master,etcd,controlplane,node', agent: 'node' }

/**
 * 1.1.8 is about the manifest of etcd's pod, but this benchmark looks at etcd's own configuration. With `profile: cis` that file belongs to the
 * user etcd, as 1.1.12 asks for (rancher/rke2, pkg/executor/staticpod).
 */
const FAULTY_CONTROL = '1.1.8'

/** The log patterns match the lines that check-cis-report.py prints. */
export const runOn = (role: CisRole): TestRun => ({
  suite: {
    name: 'cis',
    title: `CIS controls on ${role === 'server' ? 'a server' : 'an agent'}`,
    log: {
      total: '^TOTAL (\\d+)',
      next: '(?m)^FAIL ',
      failed: '^',
      summary: '^TOTAL ',
      failure: '^(?:FAIL|FIX) ',
    },
    files: [],
    readLog: readReport,
  },
  namespace: `rke2-action-cis-${role}`,
  testSeconds: 300,
  lasting: false,
  alsoCreated: [],
})

/** A pod that sees the processes and RKE2's files of its node, which it can't change. It has no access to the API. */
export function cisManifest(run: TestRun, role: CisRole, image: string) {
  const { suite, namespace } = run
  const { name } = suite
  const metadata = { name, namespace, labels: LABELS }
  const operator = role === 'server' ? 'Exists' : 'DoesNotExist'
  const nodes = { matchExpressions: [{ key: 'node-role.kubernetes.io/control-plane', operator }] }
  return [
    privilegedNamespace(namespace),
    // The namespace's default ServiceAccount may not exist yet when the pod is created.
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    testPod(run, {
      automountServiceAccountToken: false,
      hostPID: true,
      affinity: {
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [nodes] } },
      },
      containers: [
        {
          name,
          image,
          imagePullPolicy: 'IfNotPresent',
          command: [
            'kube-bench',
            'run',
            `--benchmark=${BENCHMARK}`,
            `--targets=${TARGETS[role]}`,
            `--skip=${FAULTY_CONTROL}`,
            '--json',
          ],
          // Without this type, SELinux hides RKE2's files.
          securityContext: { seLinuxOptions: { type: 'spc_t' } },
          volumeMounts: [{ name: 'rke2', mountPath: '/var/lib/rancher', readOnly: true }],
        },
      ],
      volumes: [{ name: 'rke2', hostPath: { path: '/var/lib/rancher' } }],
    }),
  ]
}

const TOTAL = /^TOTAL (\d+): (\d+) passed, (\d+) failed, (\d+) to check by hand$/

/** Fails if a control failed, if kube-bench could not run, or if it tested no control. */
export function evaluateCis({ phase, reason, node, lines }: TestProgress, image: string): Verdict {
  const totals = lines.map((line) => TOTAL.exec(line)).find(Boolean)
  const [passed = 0, failed = 0, manual = 0] = totals?.slice(2).map(Number) ?? []
  if (phase !== 'Succeeded' || !(passed + failed)) {
    const noneTested = phase === 'Succeeded' ? ', but no control was tested' : ''
    const because = reason ? `, ${reason}` : noneTested
    const evidence = [`pod ${phase}${node && ` on ${node}`}`, ...lines]
    const remedy = remedyFor(reason, image)
    return fail('tests-not-run', `could not run: pod ${phase}${because}`, remedy, {
      evidence,
      undecided: true,
    })
  }
  const figures = [{ name: `controls passed on ${node}`, value: passed, unit: 'count' as const }]
  const byHand = `${node}: ${manual} more ${isOrAre(manual)} to be checked by hand`
  if (!failed)
    return pass(`${pluralize(passed, 'control')} passed on ${node}`, { figures, evidence: [byHand] })
  const controls = lines.flatMap((line) => /^FAIL (.*)$/.exec(line)?.[1] ?? [])
  const fixOf = (control: string) => {
    const start = `FIX ${control.split(' ')[0]} `
    return lines.find((line) => line.startsWith(start))?.slice(start.length) ?? ''
  }
  return fail(
    'tests-failed',
    `${failed} of ${pluralize(passed + failed, 'control')} failed on ${node} (${shorten(controls)})`,
    'The evidence lists a fix for each control. Most require profile: cis in rke2-config, which takes effect when a node joins.',
    {
      figures,
      evidence: [...firstLines(controls.map((one) => `${node}: ${one}: ${fixOf(one)}`)), byHand],
      ...(controls.length === failed ? { failures: controls } : {}),
    },
  )
}

function remedyFor(reason: string, image: string): string {
  if (/Pull|image/i.test(reason))
    return `Nodes can’t pull ${image}. Set cis-image to a copy of the image, or add a mirror to registries.`
  if (/nschedulable|Insufficient/.test(reason))
    return 'The pod can’t be scheduled. See the nodes check, and make sure that nodes have free CPU and memory.'
  return 'The evidence has the end of the pod’s log.'
}

/** One verdict for all nodes. */
function combine(verdicts: readonly Verdict[]): Verdict {
  const failed = verdicts.flatMap((one) => (one.status === 'fail' ? [one] : []))
  const more = {
    evidence: verdicts.flatMap(({ evidence = [] }) => evidence),
    figures: verdicts.flatMap(({ figures = [] }) => figures),
  }
  const describe = (some: readonly Verdict[]) => [...new Set(some.map(({ detail }) => detail))].join('; ')
  if (!failed[0]) return verdicts.find(({ status }) => status === 'skip') ?? pass(describe(verdicts), more)
  const failures = failed.flatMap((one) => one.failures ?? [])
  const areAllListed = failed.every((one) => one.failures)
  return fail(failed[0].code, describe(failed), [...new Set(failed.map(({ remedy }) => remedy))].join(' '), {
    ...more,
    ...(areAllListed ? { failures: [...new Set(failures)] } : {}),
    ...(failed.every((one) => one.undecided) ? { undecided: true } : {}),
  })
}
