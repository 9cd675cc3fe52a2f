export type InvocationStatus =
  'Pending' | 'InProgress' | 'Cancelling' | 'Success' | 'Cancelled' | 'TimedOut' | 'Failed'

/** One plugin of the document on one node. */
export interface Step {
  name: string
  status: InvocationStatus
  code: number
  /** Combined output as sent by the agent, at most 2,500 bytes. */
  output: string
  stdout: string
  stderr: string
  /** As reported by the agent. */
  startedAt: string | undefined
  endedAt: string | undefined
}

export interface Invocation {
  instanceId: string
  status: InvocationStatus
  details: string
  /** Whether MaxConcurrency allows it to run. */
  released: boolean
  /** The agent has acknowledged it, so it is not delivered again. */
  acknowledged: boolean
  /** Milliseconds since the epoch: when an unacknowledged message may be delivered (again). */
  deliverableAt: number
  deliveries: number
  steps: readonly Step[]
}

/** The agent's report on a document. The steps of a document may come in several replies. */
export interface Reply {
  documentStatus: string
  steps: readonly Step[]
}

export const newInvocation = (instanceId: string, now: number): Invocation => ({
  instanceId,
  status: 'Pending',
  details: 'Pending',
  released: false,
  acknowledged: false,
  deliverableAt: now,
  deliveries: 0,
  steps: [],
})

export const isFinished = ({ status }: { status: InvocationStatus }) =>
  status !== 'Pending' && status !== 'InProgress' && status !== 'Cancelling'

/** The agent's status of a document or step → the service's status. A reboot in between counts as in progress. */
const AGENT_STATUS: Readonly<Record<string, InvocationStatus>> = {
  NotStarted: 'Pending',
  InProgress: 'InProgress',
  SuccessAndReboot: 'InProgress',
  PassedAndReboot: 'InProgress',
  Success: 'Success',
  Skipped: 'Success',
  Failed: 'Failed',
  TimedOut: 'TimedOut',
  Cancelled: 'Cancelled',
}

/** @returns undefined for an unknown status */
export const statusFromAgent = (word: string): InvocationStatus | undefined => AGENT_STATUS[word]

export const isDeliverable = (invocation: Invocation, now: number) =>
  invocation.released &&
  !invocation.acknowledged &&
  (invocation.status === 'Pending' || invocation.status === 'InProgress') &&
  invocation.deliverableAt <= now

export const markDelivered = (invocation: Invocation, visibleAgainAt: number): Invocation => ({
  ...invocation,
  deliverableAt: visibleAgainAt,
  deliveries: invocation.deliveries + 1,
})

/**
 * Applies a reply. A finished invocation doesn't change: the agent answers a second delivery with InProgress.
 * Steps are accumulated, because the last reply for a document with several steps has an empty list.
 */
export function applyReply(invocation: Invocation, reply: Reply): Invocation {
  if (isFinished(invocation)) return invocation
  const steps = [...new Map([...invocation.steps, ...reply.steps].map((step) => [step.name, step])).values()]
  const status = statusFromAgent(reply.documentStatus) ?? 'Failed'
  if (invocation.status === 'Cancelling' && !isFinished({ status })) return { ...invocation, steps }
  return { ...invocation, status, details: status === 'TimedOut' ? 'ExecutionTimedOut' : status, steps }
}

/** An undelivered invocation is cancelled at once; a running one is stopped by the agent. */
export function cancelInvocation(invocation: Invocation): Invocation {
  if (isFinished(invocation)) return invocation
  const status = invocation.deliveries === 0 ? 'Cancelled' : 'Cancelling'
  return { ...invocation, status, details: status }
}

/** Exit code of the last finished step; -1 without any. */
export function responseCode(invocation: Invocation): number {
  if (!isFinished(invocation)) return -1
  return invocation.steps.at(-1)?.code ?? -1
}
