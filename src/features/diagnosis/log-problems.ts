import { errorsIn, isWarning, lastingErrors, logsOf, quote, quoteLine, quoteLogs } from './log-errors.ts'
import { describeWrongAddress } from './logged-addresses.ts'
import {
  isIngressController,
  isPartOfRke2,
  ownerOf,
  pathOf,
  podsOf,
  servicesUsedBy,
  subjectOf,
} from './look-up.ts'
import { messageAdvice } from './message-advice.ts'
import type { DiagnosisInput, Problem, Subject } from './problem.ts'
import type { Pod } from './snapshot.ts'

const MAX_PEERS = 2
const MAX_REACHED = 8
// An ingress controller logs these whenever pods or Services come and go.
const PASSING = /endpoints? (not )?found|no servers found|active Endpoint|service not found|" \d{3} /i

const works = (pod: Pod) =>
  (pod.ready || pod.phase === 'Succeeded') && !pod.deletedAt && !isPartOfRke2(subjectOf(pod))

/** Errors in the logs of pods that work. Healthy programs log errors too, so these are only suspects. */
export const logProblems = (input: DiagnosisInput): Problem[] => [
  ...ingressProblems(input),
  ...input.pods
    .filter(works)
    .flatMap((pod): Problem[] => {
      const errors = lastingErrors(input, pod)
      if (!errors.length) return []
      const quotedLogs = [pod, ...peersOf(input, pod)]
        .flatMap((one) => lastingErrors(input, one))
        .map(quoteLine)
      return [
        {
          quotedLogs,
          kind: errors.every(isWarning) ? 'warned' : 'logged',
          standing: 'suspect',
          about: [subjectOf(pod)],
          title: `${ownerOf(pod)} ${pod.ready ? 'is ready, but logs' : 'has succeeded, but logged'} errors`,
          details: [...quoteErrors(input, pod, 'From its log:'), ...quotePeers(input, pod)],
        },
      ]
    })
    // The one that also quotes the other side tells the whole story.
    .toSorted((first, second) => second.details.length - first.details.length),
]

/** An Ingress has no conditions, so its controller can only log what is wrong with it. */
function ingressProblems(input: DiagnosisInput): Problem[] {
  const [log] = input.pods
    .filter(isIngressController)
    .flatMap((pod) => logsOf(input, pod).filter(({ previous }) => !previous))
  if (!log) return []
  const lines = log.text.split('\n').filter((line) => !PASSING.test(line))
  return input.ingresses.flatMap((ingress): Problem[] => {
    const text = lines
      .filter((line) => line.includes(ingress.namespace) && line.includes(ingress.name))
      .join('\n')
    const details = quote('From its log:', errorsIn([{ ...log, text }]))
    const title = `The ingress controller logs errors about Ingress ${pathOf(ingress)}`
    return details.length
      ? [{ kind: 'route', standing: 'suspect', about: [{ ...ingress, kind: 'Ingress' }], title, details }]
      : []
  })
}

function quoteErrors(input: DiagnosisInput, pod: Pod, heading: string): string[] {
  const errors = lastingErrors(input, pod)
  if (!errors.length) return []
  return [
    ...quote(heading, errors),
    describeWrongAddress(input, pod),
    messageAdvice(errors.join('\n')),
  ].filter(Boolean)
}

/** The errors of the pods that a pod uses, also indirectly: a client often learns less than the server logs. */
export const quotePeers = (input: DiagnosisInput, pod: Pod): string[] =>
  peersOf(input, pod)
    .map((peer) => quoteErrors(input, peer, `It uses ${ownerOf(peer)}, which logs:`))
    .filter((lines) => lines.length)
    .slice(0, MAX_PEERS)
    .flat()

function peersOf(input: DiagnosisInput, pod: Pod): Pod[] {
  if (!input.logs.length) return []
  const reached = new Set([pod])
  for (const client of reached) {
    if (reached.size > MAX_REACHED) break
    for (const peer of servicesUsedBy(input, client).flatMap((service) => podsOf(input, service)))
      reached.add(peer)
  }
  return [...reached].slice(1, 2 * MAX_REACHED).filter(works)
}

/** What the controllers of a custom resource log. Only their names and their logs show which pods those are. */
export function quoteControllers(input: DiagnosisInput, { kind, namespace }: Subject): string[] {
  const mentions = (pod: Pod) =>
    logsOf(input, pod).some(({ text }) => text.toLowerCase().includes(kind.toLowerCase()))
  const score = (pod: Pod) => 2 * Number(mentions(pod)) + Number(pod.namespace === namespace)
  const [controller] = input.pods
    .filter((pod) => works(pod) && /operator|controller|manager/.test(pod.owner.name))
    .toSorted((first, second) => score(second) - score(first))
  if (!controller) return []
  const lines = quoteLogs(input, controller)
  return lines.length
    ? [`Its controller may be ${ownerOf(controller)}.`, ...lines, messageAdvice(lines.join('\n'))]
    : []
}
