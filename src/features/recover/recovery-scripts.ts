import * as z from 'zod'
import { defineScript, pythonFunction, STOP_SECONDS } from '../../platform/nodes/define-script.ts'
import type { Script } from '../../platform/nodes/node-runner.ts'
import { COPIES, copyOf, type ServerData, type Survivor, serverData } from './recovery-plan.ts'
import askEtcd from './scripts/ask-etcd.py'
import copyDataBody from './scripts/copy-data.sh'
import dropDataBody from './scripts/drop-data.sh'
import etcdFile from './scripts/etcd-file.py'
import inspectDataProgram from './scripts/inspect-data.py'
import inspectDataBody from './scripts/inspect-data.sh'
import recovery from './scripts/recovery.sh'
import resetMembersBody from './scripts/reset-members.sh'

const busy = z.object({ busy: z.literal(true) })

/** A recovery script does nothing, and answers `busy`, while another one runs on its server. */
export type RecoveryScript<Answer = object> = Script<Answer | z.output<typeof busy>>

const script = (name: string, body: string, settings: Record<string, string> = {}): RecoveryScript =>
  defineScript({
    name,
    body: `${pythonFunction('ask_etcd', askEtcd)}${body}`,
    siblings: { recovery },
    settings,
    answer: busy.or(z.object({})),
    timeoutSeconds: 1200,
  })

/** What a server has of etcd, also while that does not run. */
export const inspectData = (): RecoveryScript<ServerData> => ({
  ...script(
    'inspect-data',
    `${pythonFunction('inspect_data', etcdFile, inspectDataProgram)}${inspectDataBody}`,
    { COPIES },
  ),
  // Kept short, because the caller waits this long for a server that hangs.
  timeoutSeconds: 90,
  answer: busy.or(serverData),
})

type CopiedData = Pick<Survivor, 'data'>

/** Stops RKE2 and copies its data. Fails, with RKE2 still running, if etcd has a quorum or the disk has no room. */
export const copyData = (server: CopiedData) => script('copy-data', copyDataBody, { COPY: copyOf(server) })

/** `fault` says why the reset did not succeed, and `tail` is the end of its log. */
const reset = z.object({ fault: z.string().default(''), tail: z.array(z.string()).default([]) })

// The agent takes a longer timeout for an hour.
const MAX_RESET_SECONDS = 172_800 - STOP_SECONDS

/**
 * Makes a server the only member of etcd, and starts it. Fails without a copy.
 * @param lost names of the nodes that are given up
 */
export function resetMembers(
  server: CopiedData,
  lost: readonly string[],
  withinSeconds: number,
): RecoveryScript<z.output<typeof reset>> {
  const within = Math.min(Math.ceil(withinSeconds), MAX_RESET_SECONDS)
  const settings = { COPY: copyOf(server), LOST: lost.join(' '), WITHIN: String(within) }
  return {
    ...script('reset-members', resetMembersBody, settings),
    answer: busy.or(reset),
    timeoutSeconds: within + STOP_SECONDS,
  }
}

/** Deletes the data of a former member. Fails without a copy. */
export const dropData = (server: CopiedData) => script('drop-data', dropDataBody, { COPY: copyOf(server) })

/** Notes that the Nodes of the lost servers are deleted. */
export const forgetLost = () =>
  script('forget-lost', `source ./recovery.sh\nrm -f "$GIVEN_UP" "$RESETTING"\nanswer '{}'`)
