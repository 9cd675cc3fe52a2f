import { blockedProblems } from './blocked-problems.ts'
import { claimProblems } from './claim-problems.ts'
import { exposedProblems } from './exposed-problems.ts'
import { logProblems } from './log-problems.ts'
import { withObservedHosts } from './logged-addresses.ts'
import { titleOf } from './look-up.ts'
import { addressProblems, nodeProblems, refusalProblems, verdictProblems } from './object-problems.ts'
import { podProblems } from './pod-problems.ts'
import { type DiagnosisInput, type Problem, sortProblems, weaker } from './problem.ts'
import { withReleases } from './release-problems.ts'
import { rewind } from './rewind.ts'
import { rolloutProblems } from './rollout-problems.ts'
import { routeProblems } from './route-problems.ts'
import { routesOf } from './routes.ts'
import { statusProblems } from './status-problems.ts'
import { withWarnings } from './warning-problems.ts'

/** Everything that is or was wrong: causes, then suspects, then trouble that has passed, and each once. */
export function findProblems(input: DiagnosisInput): Problem[] {
  const present = explain(input)
  const past = explainDeleted(input, present)
  // What a release has waited for says more than the release.
  const all = sortProblems([
    ...present.filter((problem) => problem.kind !== 'release' || !isExplained(problem, past)),
    ...past,
  ])
  const hasCause = all.some((problem) => problem.standing === 'cause' && !isVague(problem))
  const titles = new Set<string>()
  return all
    .filter(
      ({ kind, title }) =>
        !(hasCause && /^(logged|warned)$/.test(kind)) && !titles.has(title) && titles.add(title),
    )
    .map((problem) => ({ ...problem, details: problem.details.filter(Boolean) }))
}

/** What objects state is kept in their own words, unless a rule explains it. */
function explain(given: DiagnosisInput): Problem[] {
  const input = withObservedHosts(given)
  const stated = [...statusProblems(input), ...rolloutProblems(input)]
  const explained = applyRules(input)
  const unexplained = stated.filter((problem) => !isExplained(problem, explained))
  const all = [
    ...withReleases(input, withWarnings(input, [...explained, ...unexplained])),
    ...logProblems(input),
  ]
  return all.map((problem) =>
    problem.standing === 'cause' && isVague(problem) ? withSuspect(problem, all) : problem,
  )
}

const isVague = ({ kind }: Problem) => kind === 'symptom' || kind === 'release'

/** A failed test or release says little by itself, so it names the likeliest suspect of its namespace. */
function withSuspect(symptom: Problem, all: readonly Problem[]): Problem {
  const [first, ...others] = sortProblems(
    all.filter(({ about }) => about[0]?.namespace === symptom.about[0]?.namespace),
  )
  const suspect = others.find(({ standing, kind }) => standing === 'suspect' && kind !== 'warned')
  if (first !== symptom || !suspect) return symptom
  const lines = suspect.details.filter((line) => line && !symptom.details.includes(line))
  if (suspect.quotedLogs?.every((line) => !lines.includes(line))) return symptom
  return {
    ...symptom,
    details: [...symptom.details, `Suspect: ${suspect.title}`, ...lines.map((line) => `  ${line}`)],
  }
}

function applyRules(input: DiagnosisInput): Problem[] {
  const routes = routesOf(input)
  return [
    ...verdictProblems(input),
    ...nodeProblems(input),
    ...refusalProblems(input),
    ...claimProblems(input),
    ...podProblems(input),
    ...blockedProblems(input, routes),
    ...routeProblems(input, routes),
    ...addressProblems(input),
    ...exposedProblems(input),
  ]
}

const isExplained = ({ about: [subject], standing }: Problem, others: readonly Problem[]): boolean =>
  others.some(
    (other) =>
      weaker(standing, other.standing) === standing &&
      other.about.some((object) => subject && titleOf(object) === titleOf(subject)),
  )

function explainDeleted(input: DiagnosisInput, present: readonly Problem[]): Problem[] {
  const known = new Set(present.map(({ standing, title }) => `${standing} ${title}`))
  return rewind(input).flatMap(({ namespace, input: past, standing, note }) =>
    explain(past)
      .filter((problem) => problem.about[0]?.namespace === namespace)
      .filter((problem) => !known.has(`${problem.standing} ${problem.title}`))
      .filter(
        (problem) =>
          problem.standing === 'cause' || (standing !== 'earlier' && !isExplained(problem, present)),
      )
      .map((problem) => ({
        ...problem,
        standing: weaker(problem.standing, standing),
        details: [...problem.details, exists(input, problem) ? '' : note],
      })),
  )
}

/** A deleted test pod may show the fault of a Service or a policy that is still there. */
const exists = ({ services, policies }: DiagnosisInput, { about: [subject] }: Problem): boolean =>
  [...policies, ...services.map((service) => ({ ...service, kind: 'Service' }))].some(
    (object) => subject && titleOf(object) === titleOf(subject),
  )
