import { listNames } from '../../runtime/name-ranges.ts'
import { isPartOfRke2, titleOf } from './look-up.ts'
import { type DiagnosisInput, type Problem, type Standing, shortenMessage, sortProblems } from './problem.ts'
import { hasFailed, isRolledBack, lastRevisions } from './releases.ts'
import type { HelmRelease } from './snapshot.ts'

// With these errors Helm has only waited for an object, which knows more.
const WAITED = /deadline|timed out|not ready|(job|pod) \S* ?failed|context canceled/i

/** Adds Helm's failed releases: to the problem that Helm has waited for, or as a problem of their own. */
export function withReleases(input: DiagnosisInput, problems: readonly Problem[]): Problem[] {
  let all = [...problems]
  for (const release of input.releases.filter(hasFailed)) {
    const own = toProblem(release, standingOf(input, release))
    const awaited = sortProblems(all).find(
      ({ standing, about: [subject] }) =>
        standing === 'cause' && subject?.namespace === release.namespace && subject.kind !== 'Helm release',
    )
    if (own.kind === 'refused' || own.standing !== 'cause' || !awaited) all.push(own)
    else {
      const details = [...awaited.details, `${own.title}.`, describeHookOrder(release, awaited)]
      all = all.with(all.indexOf(awaited), { ...awaited, details, about: [...awaited.about, ...own.about] })
    }
  }
  return all
}

function standingOf(input: DiagnosisInput, release: HelmRelease): Standing {
  if (lastRevisions(input.releases).includes(release)) return isPartOfRke2(release) ? 'suspect' : 'cause'
  return isRolledBack(input, release.namespace) ? 'rolled-back' : 'earlier'
}

const listHooks = (hooks: HelmRelease['hooks']) => listNames(hooks.map(({ kind, name }) => `${kind} ${name}`))

/** Helm runs pre-install hooks, creates the chart's objects, waits, and runs the rest (pkg/action/install.go). */
function describeHookOrder({ revision, hooks, status }: HelmRelease, { kind, details }: Problem): string {
  const step = revision === 1 ? 'install' : 'upgrade'
  const lacksObject = details.some((line) => /not found|does not exist/.test(line))
  const failed = hooks.find(({ phase }) => phase === 'Failed' || phase === 'Running')
  if (lacksObject && failed?.events.includes(`pre-${step}`))
    return `A pre-${step} hook runs before Helm creates the chart’s other objects.`
  const late = hooks.filter(({ events, phase }) => events.includes(`post-${step}`) && !phase)
  if (failed || !late.length || status === 'deployed' || !(lacksObject || kind === 'failing')) return ''
  return `Its post-${step} hook ${listHooks(late)} never ran: with --wait, Helm starts it only once all pods are ready. If a pod needs its work, make it an ordinary object of the chart.`
}

function toProblem(release: HelmRelease, standing: Standing): Problem {
  const { namespace, name, revision, status, message, hooks } = release
  const subject = { kind: 'Helm release', namespace, name }
  const stopped = listHooks(hooks.filter(({ phase }) => phase === 'Failed' || phase === 'Running'))
  const isPending = /^(pending-|uninstalling)/.test(status)
  const isRefused = status === 'failed' && message !== '' && !WAITED.test(message)
  const what = isPending ? `is still ${status}` : `failed${revision > 1 ? ` in revision ${revision}` : ''}`
  const isTimeout = status === 'failed' && WAITED.test(message) && !stopped && standing === 'cause'
  return {
    kind: isRefused ? 'refused' : 'release',
    standing,
    about: [subject],
    title: `${titleOf(subject)} ${what}${stopped && `, at its ${status === 'deployed' ? 'test' : 'hook'} ${stopped}`}`,
    details: [
      status === 'failed' ? shortenMessage(message) : '',
      isPending
        ? 'Helm is still running, or was interrupted. In this state it refuses to upgrade the release.'
        : '',
      isTimeout ? 'Nothing in its namespace is failing now, so --timeout may be too short.' : '',
    ],
  }
}
