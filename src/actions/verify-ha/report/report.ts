import * as z from 'zod'
import { startup } from './startup.ts'

const figure = z.object({
  name: z.string().describe('What was measured.'),
  value: z.number().describe('The number.'),
  unit: z.enum(['ms', 's', 'count']).describe('Its unit.'),
  of: z.number().optional().describe('Requests sent, if `value` counts the failed ones.'),
  expected: z.string().optional().describe('The usual range, such as `5 to 10 s`.'),
  source: z.string().optional().describe('Source of that range.'),
  guides: z.string().optional().describe('What common guides promise.'),
})

const unreached = z.object({
  from: z.string().describe('The node that tried to connect.'),
  to: z.array(z.string()).describe('Unreachable nodes, or examples.'),
  count: z.number().describe('Number of unreachable nodes.'),
  path: z.enum(['host', 'pod', 'unknown']).describe('Whether the node or a pod on it failed to respond.'),
  why: z.string().describe('The reason.'),
})

const paths = z.object({
  nodes: z.array(z.string()).describe('Nodes with the same results.'),
  passed: z.array(z.string()).describe('Paths that work from these nodes, such as `dns`.'),
  failed: z.array(z.string()).describe('Paths on which an endpoint was not reached.'),
  denied: z.array(z.string()).describe('Paths that a network policy denies.'),
})

const requests = z.object({
  what: z.string().describe('What was requested, such as `writes`.'),
  toApplication: z.boolean().optional().describe('These are the requests of `probe`.'),
  stepSeconds: z.number().describe('Length of each interval.'),
  answered: z.array(z.number()).describe('Successes per interval.'),
  failed: z.array(z.number()).describe('Failures per interval.'),
  gaps: z
    .array(
      z.object({
        after: z.number().describe('Seconds from the first request.'),
        seconds: z.number().describe('Duration.'),
      }),
    )
    .optional()
    .describe('The longest outages of a second or more.'),
})

const event = z.object({
  after: z.number().describe('Seconds from the first request.'),
  what: z.string().describe('What happened, such as `demo-server-1 lost power`.'),
  seconds: z.number().optional().describe('Duration, such as of a restart.'),
})

const workload = z.string().describe('Such as `Deployment shop/web`.')
const node = z.string().describe('Its node.')

const part = z.object({
  name: workload,
  foundBy: z
    .enum(['probe', 'connection', 'configuration'])
    .describe('It gets the requests, another part connects to it, or another part only names it.'),
  singleNode: z.boolean().describe('The loss of one node takes it down.'),
  stateful: z.boolean().optional().describe('It is a StatefulSet, or has persistent volumes.'),
  pods: z
    .array(
      z.object({
        name: z.string().describe('Name of the pod.'),
        node,
        lost: z.boolean().describe('The drill took its node away.'),
      }),
    )
    .describe('Its ready pods before the drill.'),
})

const loss = z.object({
  nodes: z.array(z.string()).describe('The nodes that were away at the same time.'),
  passed: z.boolean().describe('The cluster and the application stayed within the limits.'),
  outageSeconds: z.number().describe('How long requests to `probe` failed.'),
})

const suspects = z.array(
  z.object({
    key: z.string().describe('Such as `kubelet-arg max-pods`. Never a value.'),
    place: z
      .object({
        file: z.string().describe('Path in the repository.'),
        line: z.number().describe('Line, counted from 1.'),
      })
      .optional()
      .describe('Where `config` sets it.'),
  }),
)

const fault = z.object({
  detail: z.string().describe('What was found.'),
  remedy: z.string().describe('What to do about this fault.'),
  suspects: suspects.optional().describe('Your settings that may have caused it.'),
})

const finding = z.object({
  kind: z.enum(['check', 'drill']).describe('A check observes; a drill causes a failure and repairs it.'),
  name: z.string().describe('Name of the check or drill.'),
  claim: z.string().describe('What is true when it passes.'),
  status: z.enum(['pass', 'fail', 'warn', 'skip']).describe('The result.'),
  detail: z.string().describe('What was found, or why it was skipped.'),
  summary: z.string().optional().describe('If `detail` of a drill has several sentences: its verdict.'),
  facts: z.array(z.string()).optional().describe('The other sentences, one per line.'),
  simulated: z
    .array(z.string())
    .optional()
    .describe('The stand-ins that were tested instead of the real thing.'),
  remedy: z.string().optional().describe('What to do. Always set for `fail` and `warn`.'),
  faults: z.array(fault).optional().describe('Each fault, if `detail` and `remedy` join several.'),
  suspects: suspects.optional().describe('Your settings that may have caused it, the likeliest first.'),
  missing: z
    .array(z.string())
    .optional()
    .describe('Components and objects that are not there, for `components`.'),
  reducesAvailability: z.boolean().optional().describe('The warning means reduced fault tolerance.'),
  limitsVerdict: z.boolean().optional().describe('The warning is a caveat, and not only advice.'),
  undecided: z
    .boolean()
    .optional()
    .describe('The check was inconclusive: it fails, or `follows` from another.'),
  skipReason: z
    .enum(['not-chosen', 'isolated'])
    .optional()
    .describe('The check was not selected, or needs pods in an isolated cluster.'),
  skippedUntil: z.string().optional().describe('Last day of `skip-checks`, in UTC. `detail` has the reason.'),
  follows: z
    .array(z.string())
    .optional()
    .describe('Failed checks that explain why this one would fail. Its `status` is `skip`.'),
  evidence: z.array(z.string()).describe('The facts behind the result, one per line.'),
  figures: z.array(figure).describe('What was measured.'),
  seconds: z.number().describe('Duration.'),
  startedAfter: z.number().optional().describe('Start, in seconds after `startedAt`.'),
  unreached: z.array(unreached).optional().describe('Failed connections, for `connectivity`.'),
  paths: z.array(paths).optional().describe('What pods and API servers tried, for `connectivity`.'),
  untested: z.array(z.string()).optional().describe('What the check could not test, and why.'),
  requests: z.array(requests).optional().describe('Requests sent throughout a drill.'),
  requestLog: z.string().optional().describe('Path of a CSV file with every request.'),
  application: z
    .enum(['survived', 'failed', 'untested'])
    .optional()
    .describe('For a drill with `probe`. With `failed`, the cluster is not at fault.'),
  losses: z.array(loss).optional().describe('For a drill with `probe`: each loss that it tried, in order.'),
  parts: z.array(part).optional().describe('The workloads behind `probe`.'),
  notTested: z
    .array(z.object({ name: workload, node }))
    .optional()
    .describe('Workloads beside them that run on one node, and that they were not seen to use.'),
  change: z.boolean().optional().describe('Measured during `upgrade` or `scale`.'),
  events: z.array(event).optional().describe('What happened during a drill.'),
})

const machine = z.object({
  name: z.string().describe('Name of the node.'),
  role: z.enum(['server', 'agent']).describe('Control plane and etcd, or worker.'),
  zone: z.string().describe('Availability zone.'),
  instanceId: z.string().describe('EC2 instance.'),
  instanceType: z.string().describe('EC2 instance type.'),
  address: z.string().describe('Private IPv4 address.'),
})

const upgrade = z.object({
  from: z.string().describe('The oldest RKE2 version that ran before.'),
  to: z.string().describe('The version of the upgrade. The same as `from` if nodes were only restarted.'),
  nodes: z.number().describe('How many nodes the cluster has.'),
  done: z.number().describe('How many nodes are finished. Fewer than `nodes` if the upgrade has stopped.'),
})

const status = finding.shape.status
const changes = z.object({
  since: z.string().describe('When the earlier verification began.'),
  cluster: z.string().optional().describe('The cluster of the earlier report, if it differs.'),
  rke2Version: z.string().optional().describe('The RKE2 version of the earlier report, if it differs.'),
  checks: z
    .array(
      z.object({
        name: z.string().describe('Name of the check or drill.'),
        before: status.describe('The earlier result.'),
        after: status.describe('The result now.'),
      }),
    )
    .describe('Checks and drills whose result changed.'),
  nodes: z
    .object({
      gone: z.array(z.string()).describe('Nodes that are gone.'),
      added: z.array(z.string()).describe('New nodes.'),
      replaced: z.array(z.string()).describe('Nodes that now run on a different machine.'),
    })
    .describe('Names of nodes, without the name of the cluster.'),
  outages: z
    .array(
      z.object({
        drill: z.string().describe('Name of the drill.'),
        ...figure.pick({ name: true, unit: true }).shape,
        before: z.number().describe('The earlier number.'),
        after: z.number().describe('The number now.'),
      }),
    )
    .describe('Drill timings that are in both reports.'),
})

/** ha-report.json. Summary, annotations and log are views of it. It holds no secret. schema/README.md lists its fields. */
export const reportSchema = z.object({
  version: z.literal(1).describe('Version of this format.'),
  cluster: z.string().describe('Name of the cluster.'),
  region: z.string().describe('AWS region.'),
  rke2Version: z.string().describe('RKE2 version, such as `v1.35.4+rke2r1`.'),
  verdict: z.enum(['pass', 'fail']).describe('`fail` if any check or drill failed, or none ran.'),
  simulated: z
    .array(z.string())
    .optional()
    .describe('On the local cloud: the stand-ins among `AWS`, `machines`, `RKE2` and `Cilium`.'),
  startedAt: z.string().describe('When the verification began, in UTC (ISO 8601).'),
  seconds: z.number().describe('Duration.'),
  findings: z.array(finding).describe('Each check and drill.'),
  topology: z.array(machine).describe('Each machine of the cluster.'),
  pendingSettings: z
    .array(z.string())
    .optional()
    .describe('Settings that some machines don’t have yet, or `unknown` if they could not be read.'),
  startup: startup.optional().describe('Start-up times, if this run created the cluster.'),
  upgrade: upgrade.optional().describe('What `upgrade` did in this run.'),
  changes: changes.optional().describe('Differences from the report in `compare-with`.'),
})

export type Report = z.output<typeof reportSchema>
export type Finding = Report['findings'][number]
export type Changes = z.output<typeof changes>

/** Fails when a finding has failed, or when nothing was checked. */
export function verdictOf(findings: readonly Pick<Finding, 'status'>[]): Report['verdict'] {
  const wasChecked = findings.some(({ status }) => status === 'pass' || status === 'warn')
  return wasChecked && findings.every(({ status }) => status !== 'fail') ? 'pass' : 'fail'
}
