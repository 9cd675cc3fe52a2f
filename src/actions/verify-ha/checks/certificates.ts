import { RENEW_DAYS } from '../../../decisions/state/kubeconfig.ts'
import { groupedEvidence, groupLines, type Remark, shorten } from '../../../runtime/name-ranges.ts'
import { step } from '../../../runtime/next-step.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import type { CertificateFiles, NodeProbe } from './probes/node-script.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import { type Check, fail, noAnswer, pass, type Verdict, warn } from './verdict/check.ts'

export const certificates: Check = {
  name: 'certificates',
  claim: 'RKE2’s certificates are valid on every node, and none expires soon.',
  settles: true,
  onHosts: true,
  worksIsolated: true,
  run: async (facts) => evaluateCertificates(await facts.network()),
}

// RKE2 starts to warn this many days before a CA certificate expires (pkg/certmonitor of k3s).
const WARNING_DAYS = { authority: 365, own: RENEW_DAYS }

const DAY_SECONDS = 86_400

export function evaluateCertificates(nodes: readonly NodeAnswer<NodeProbe>[]): Verdict {
  const files = answers(nodes).flatMap(({ node: { name }, answer: { certificates: found } }): Files[] => [
    { name, now: found.now, kind: 'own', ...found.own },
    ...(found.authorities.count || found.authorities.broken.length
      ? [{ name, now: found.now, kind: 'authority' as const, ...found.authorities }]
      : []),
  ])
  const evidence = groupedEvidence(files.map((group) => ({ name: group.name, what: describe(group) })))
  const faults = files.flatMap((group) => faultOf(group) ?? [])
  if (faults[0]) return fail('certificate-invalid', summary(faults), faults[0].remedy, { evidence })
  const incomplete = noAnswer(nodes)
  if (incomplete) return incomplete
  const soon = files.filter((group) => daysLeft(group) < WARNING_DAYS[group.kind])
  if (soon.length)
    return warn(
      'certificate-expiring',
      summary(soon.map((group) => ({ name: group.name, what: expiry(group) }))),
      soon.some(({ kind }) => kind === 'own')
        ? `${RESTART} If rke2-action created the cluster, run ${step('upgrade', { restart: true })}.`
        : REPLACE_AUTHORITIES,
      { evidence },
    )
  const [next] = files.toSorted((one, other) => daysLeft(one) - daysLeft(other))
  const days = next ? daysLeft(next) : 0
  const count = files.reduce((sum, group) => sum + group.count, 0)
  return pass(`${pluralize(count, 'certificate')} valid for at least ${pluralize(days, 'day')}`, {
    evidence,
    figures: [{ name: 'days until the next certificate expires', value: days, unit: 'count' }],
  })
}

type Files = CertificateFiles & Readonly<{ name: string; now: number; kind: 'authority' | 'own' }>

const daysLeft = ({ until, now }: Files) => Math.floor((until - now) / DAY_SECONDS)

function expiry(files: Files): string {
  const date = new Date(files.until * 1000).toISOString().slice(0, 10)
  return files.until <= files.now
    ? `${files.next}.crt expired on ${date}`
    : `${files.next}.crt expires in ${pluralize(daysLeft(files), 'day')}, on ${date}`
}

const describe = (files: Files) =>
  files.count ? `${pluralize(files.count, 'certificate')}, next: ${expiry(files)}` : 'no certificates'

const RESTART =
  'Restart RKE2 on these nodes, one at a time: systemctl restart rke2-server (rke2-agent on agents). A restart renews certificates that expire within 120 days.'
const REPLACE_AUTHORITIES =
  'RKE2 never renews its CA certificates. Plan to replace them with rke2 certificate rotate-ca. See docs.rke2.io/security/certificates.'

function faultOf(files: Files): (Remark & { remedy: string }) | undefined {
  const { name, count, broken, next, until, since, now, kind } = files
  if (broken.length)
    return {
      name,
      what: `no readable certificate in ${broken.join('.crt, ')}.crt`,
      remedy: 'Move these files aside and restart RKE2 on this node to recreate them.',
    }
  if (!count)
    return {
      name,
      what: 'no certificates',
      remedy: 'RKE2 has never started on this node. See the nodes check.',
    }
  if (until <= now)
    return {
      name,
      what: `${next}.crt has expired`,
      remedy: kind === 'authority' ? REPLACE_AUTHORITIES : RESTART,
    }
  if (since > now)
    return {
      name,
      what: 'a certificate is not valid yet',
      remedy: 'This node’s clock is wrong. Start a time synchronization service, such as chronyd.',
    }
  return undefined
}

const summary = (remarks: readonly Remark[]) => shorten(groupLines(remarks))
