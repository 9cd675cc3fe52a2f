import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { formatNames, groupedEvidence } from '../../../runtime/name-ranges.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { answers, missingAnswers, type NodeAnswer } from './probes/query-nodes.ts'
import { warnIfSingle } from './probes/server-parts.ts'
import type { ServerProbe } from './probes/server-script.ts'
import { BRING_BACK, type Check, fail, pass, type Verdict } from './verdict/check.ts'

export const api: Check = {
  name: 'api',
  concerns: ['kube-apiserver'],
  claim: 'RKE2 is running and the API server is ready on every server.',
  settles: true,
  onHosts: true,
  worksIsolated: true,
  run: async (facts) =>
    warnIfSingle(evaluateApi(await facts.servers('apiserver')), 'apiserver', await facts.nodes()),
}

/** etcd and the API server keep running when RKE2 stops, so only its systemd unit shows that it has. */
const isStopped = ({ unit }: ServerProbe) => unit === 'inactive' || unit === 'failed'

const START_RKE2 =
  'Run systemctl start rke2-server on that server. journalctl -u rke2-server shows why RKE2 stopped.'

export function evaluateApi(servers: readonly NodeAnswer<ServerProbe>[]): Verdict {
  const answered = answers(servers)
  const silent = missingAnswers(servers)
  const evidence = [
    ...answered.map(({ node, answer }) => `${node.name}: ${describeServer(answer)}`),
    ...groupedEvidence(silent),
  ]
  const stopped = answered.filter(({ answer }) => isStopped(answer))
  const unready = answered.filter(({ answer }) => !isStopped(answer) && !answer.api.ready)
  if (!servers.length)
    return fail(
      'no-servers',
      'the cluster has no servers',
      'Create the cluster first, or check cluster-name and aws-region.',
    )
  const faults = [
    stopped.length ? `RKE2 is stopped on ${namesOf(stopped)}` : '',
    unready.length ? `not ready: ${namesOf(unready)}` : '',
    silent.length ? `no answer from ${formatNames(silent.map(({ name }) => name))}` : '',
  ].filter(Boolean)
  if (!faults.length)
    return pass(`/readyz is ok on ${servers.length} of ${pluralize(servers.length, 'server')}`, { evidence })
  const unreadyRemedy = unready.length ? remedyFor(answered) : BRING_BACK
  const remedy = stopped.length ? START_RKE2 : unreadyRemedy
  const broken = [...stopped, ...unready].map(({ node }) => node.name)
  return fail('api-not-ready', faults.join('; '), remedy, {
    evidence,
    ...(!broken.length && servers.every(({ node }) => node.state === 'running') && { undecided: true }),
    // No deeper fault explains a stopped RKE2, whatever state the machine is in.
    on: stopped.length ? [] : [...broken, ...silent.map(({ name }) => name)],
    ...(stopped.length
      ? { cause: 'rke2', breaks: stopped.map(({ node }) => node.name) }
      : { cause: 'api', breaks: broken }),
  })
}

const namesOf = (servers: readonly { node: ClusterNode }[]) => servers.map(({ node }) => node.name).join(', ')

function describeServer({ unit, api: { ready, parts, failed, error } }: ServerProbe): string {
  const problem = failed.length ? `failed: ${failed.join(', ')}` : error
  return `${ready ? `ready, ${parts} checks ok` : problem}; rke2-server ${unit || 'unknown'}`
}

function remedyFor(answered: readonly { answer: ServerProbe }[]): string {
  const failed = answered.flatMap(({ answer }) => answer.api.failed)
  if (failed.some((part) => part.startsWith('etcd')))
    return 'The API server can’t reach etcd. Fix what the etcd check reports first.'
  return 'Read the API server’s log on that server (/var/log/pods/kube-system_kube-apiserver-*) and journalctl -u rke2-server.'
}
