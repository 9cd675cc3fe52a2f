import { compact } from '../../runtime/compact.ts'
import { distinct } from '../../runtime/distinct.ts'
import { findBlockedPath, type JoinRoute, OUTAGE_SECONDS } from './blocked-paths.ts'
import { findCause } from './causes.ts'
import { isTimeout, mayPass } from './crash-loop.ts'
import type { Inspection, JoinObstacle, LoggedError } from './join-inspection.ts'

const NEVER = Number.POSITIVE_INFINITY
/** Long enough for a second look, so that an error from before the user's correction never counts. */
const REPEAT_SECONDS = 10
/** RKE2 repeats a failed request within 10 s, and that request may take 10 s too. */
const RECENT_SECONDS = 25
/** An attempt that fails has ended by then. */
const ATTEMPT_SECONDS = 120
/** It may fail once while the network comes up. */
export const MIN_EXITS = 3
/** Less doesn't matter to certificates. */
const SKEW_SECONDS = 60

/** All that is known about a node that has not joined. */
export interface Join extends JoinRoute {
  readonly inspection: Inspection
  /** What a crashed etcd or API server has said last; else empty. */
  readonly crash: string
  /** How often systemd has started RKE2 again. */
  readonly restarts: number
}

const isRecent = ({ age }: LoggedError) => age <= RECENT_SECONDS

const quote = ({ program, line }: LoggedError) => `${program === 'rke2' ? 'RKE2' : program}: ${line}`

/** What RKE2 and its programs say now. */
const complaintsOf = ({ inspection, crash }: Join) =>
  compact([crash, ...inspection.errors.filter(isRecent).map(quote)])

function findTakenPort(join: Join): JoinObstacle | undefined {
  for (const { port, program, pid } of join.inspection.holders) {
    const line = complaintsOf(join).find((one) => one.includes(`:${port}: bind: address already in use`))
    if (line)
      return {
        cause: `port ${port} is in use by ${program}`,
        evidence: [`${program} (pid ${pid}) listens on port ${port}`, line],
        change: `stop and disable that program, or use another machine`,
        patience: REPEAT_SECONDS,
        isOfMachine: true,
      }
  }
  return undefined
}

/** What our own connections show is only certain once RKE2 has failed too. */
function findFailedPath(join: Join): JoinObstacle | undefined {
  const blocked = findBlockedPath(join.inspection, join)
  const [error] = join.inspection.errors
  if (!blocked) return undefined
  return error
    ? { ...blocked, evidence: [...blocked.evidence, quote(error)] }
    : { ...blocked, patience: NEVER }
}

const skewOf = ({ paths }: Inspection) => paths.find(({ ahead }) => ahead !== undefined)?.ahead

function findWrongClock(join: Join): JoinObstacle | undefined {
  const ahead = skewOf(join.inspection) ?? 0
  const line = complaintsOf(join).find((one) => one.includes('has expired or is not yet valid'))
  if (!line || Math.abs(ahead) < SKEW_SECONDS) return undefined
  const side = ahead > 0 ? 'ahead of' : 'behind'
  return {
    cause: `the node’s clock is ${side} the servers’, so it rejects their certificates`,
    evidence: [`its clock is ${Math.abs(ahead)} s ${side} theirs`, line],
    change: 'set the clocks of all nodes, such as with timedatectl set-ntp true',
    // A machine that has just booted may be about to set it.
    patience: OUTAGE_SECONDS[join.network],
    isOfMachine: true,
  }
}

/** systemd starts RKE2 again after 5 s, and RKE2 its kubelet. */
function findExits({ inspection, restarts, network }: Join): JoinObstacle | undefined {
  const error = inspection.errors.find(({ isFatal, age }) => isFatal && age <= ATTEMPT_SECONDS)
  const isKubelet = error?.program === 'kubelet'
  const times = isKubelet ? error.times : restarts
  if (!error || times < MIN_EXITS) return undefined
  const name = { rke2: 'RKE2', kubelet: 'the kubelet', containerd: 'containerd' }[error.program]
  const known = findCause(error.line)
  const forNetwork = isKubelet && isTimeout(error.line) ? NEVER : OUTAGE_SECONDS[network]
  const forOthers = isKubelet || !isRecent(error) ? REPEAT_SECONDS : 0
  return {
    cause: known?.cause ?? `${name} keeps exiting`,
    evidence: [quote(error)],
    change: known?.change,
    times,
    patience: !known && mayPass(error.line) ? forNetwork : forOthers,
  }
}

function findKnownMessage(join: Join): JoinObstacle | undefined {
  for (const line of complaintsOf(join)) {
    const known = findCause(line)
    // A server refuses nodes for a moment while it starts, and keeps the password of a deleted Node for some seconds.
    const isFinal =
      known?.isFinal && (!join.inspection.joinAddress || join.servers.some(({ works }) => works))
    if (known)
      return {
        cause: known.cause,
        evidence: [line],
        change: known.change,
        patience: isFinal ? OUTAGE_SECONDS.lan : NEVER,
      }
  }
  return undefined
}

const WITHOUT_CONFIG = /^Waiting to retrieve agent configuration; server is not ready: (.*)/

/** RKE2 blames the server for every error in its own configuration too, and tries for ever (k3s, pkg/agent/config/config.go, Get). */
function findOwnFault({ inspection, servers, network }: Join): JoinObstacle | undefined {
  const error = inspection.errors.find((one) => isRecent(one) && WITHOUT_CONFIG.test(one.line))
  const reason = WITHOUT_CONFIG.exec(error?.line ?? '')?.[1] ?? ''
  // A status of HTTP is the server's answer, and that may change.
  const isOwn = reason && !mayPass(reason) && !/\b[45]\d\d [A-Z]|\/v1-rke2\/|\.crt: |from server/.test(reason)
  if (!error || !isOwn || !servers.some(({ works }) => works)) return undefined
  return {
    cause: 'RKE2 can’t set up this node’s configuration',
    evidence: [quote(error)],
    times: error.times,
    patience: OUTAGE_SECONDS[network],
  }
}

/** A root cause comes before what follows from it. */
const RULES = [findTakenPort, findFailedPath, findWrongClock, findExits, findKnownMessage, findOwnFault]

/** Why a node has not joined. Without a known cause, it has the error that RKE2 repeats. */
export function findObstacle(join: Join): JoinObstacle {
  const found = RULES.flatMap((rule) => rule(join) ?? [])
  const [error] = join.inspection.errors
  const said = join.crash || (error && quote(error))
  return found[0] ?? { cause: '', evidence: compact([said]), patience: NEVER }
}

/** `port 9345 and 6443 of the servers answer, its clock is right, …`; empty if the node was not inspected. */
export function describeRuledOut(inspection: Inspection): string {
  const { paths, holders } = inspection
  const failing = new Set(paths.filter(({ outcome }) => outcome !== 'answers').map(({ port }) => port))
  const open = distinct(paths.map(({ port }) => port)).filter((port) => !failing.has(port))
  const ahead = skewOf(inspection)
  return compact([
    open.length > 0 && `the servers answer on TCP ${open.join(', ')}`,
    ahead !== undefined && Math.abs(ahead) < SKEW_SECONDS && 'its clock agrees with theirs',
    !holders.length && 'no other program has RKE2’s ports',
  ]).join('; ')
}

/** Follows the obstacles of one wait. @returns a function that says for how many seconds a node has had this one without a break */
export function watchObstacles(): (
  node: string,
  obstacle: JoinObstacle,
  seen: { from: number; to: number },
) => number {
  const followed = new Map<
    string,
    { cause: string; since: number; until: number; times?: number | undefined }
  >()
  return (node, { cause, times }, { from, to }) => {
    const last = followed.get(node)
    const known = last?.cause === cause ? last : undefined
    const hasGoneOn = times === undefined || times !== known?.times
    const [since, until] = known ? [known.since, hasGoneOn ? to : known.until] : [from, from]
    followed.set(node, { cause, since, until, times })
    return (until - since) / 1000
  }
}

/** For a node that could not be inspected, or whose log has nothing that looks like an error. @param tail the end of its journal */
export function guessObstacle({
  tail,
  crash,
  restarts,
}: {
  tail: string
  crash: string
  restarts: number
}): JoinObstacle {
  const lines = compact([...tail.split('\n'), crash]).toReversed()
  const line =
    lines.find(findCause) ?? lines.find((one) => /level=fatal|process exited/.test(one)) ?? lines[0]
  const known = findCause(line ?? '')
  const keepsExiting = restarts >= MIN_EXITS
  return {
    cause: known?.cause ?? (keepsExiting ? 'RKE2 keeps exiting' : ''),
    evidence: compact([line]),
    change: known?.change,
    patience: keepsExiting ? 0 : NEVER,
  }
}
