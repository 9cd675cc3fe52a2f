import * as z from 'zod'
import { defineScript, pythonProgram, STOP_SECONDS } from './define-script.ts'
import setAsideMemberBody from './scripts/kubernetes/set-aside-member.sh'
import addServerNameBody from './scripts/rke2/add-server-name.sh'
import findRecordsBody from './scripts/rke2/find-records.py'
import readTokensBody from './scripts/rke2/read-tokens.sh'
import redirectAgentBody from './scripts/rke2/redirect-agent.sh'
import redirectServerBody from './scripts/rke2/redirect-server.sh'

// For a cluster that has lost a server, or something in AWS.

/** Answers with the tokens in base64, or empty ones if the server has never started. */
export const readServerTokens = () =>
  defineScript({
    name: 'server-tokens',
    body: readTokensBody,
    answer: z.object({ token: z.base64(), agentToken: z.base64() }),
    timeoutSeconds: 30,
  })

export const findRecords = () =>
  defineScript({
    name: 'find-records',
    body: pythonProgram(findRecordsBody),
    answer: z.object({
      /** Whether it has ever stored the kubeconfig. */
      hasPublished: z.boolean(),
      hasRegistries: z.boolean(),
      /** The secrets that it puts into backups; empty if it takes none. */
      sealed: z.base64(),
    }),
    timeoutSeconds: 30,
  })

/** Restarts RKE2 with one more name in its certificates, unless it has that. Returns before RKE2 is ready again. */
export const addServerName = (name: string) =>
  defineScript({
    name: 'add-server-name',
    body: addServerNameBody,
    settings: { NAME: name },
    answer: z.object({ isStarted: z.boolean() }),
    timeoutSeconds: 300,
  })

// `addresses` are those of living servers, or of a load balancer through which nodes join. A node that needs a new one gets the first.

/**
 * Restarts an agent with a new address if it would find no server at its next start; with `repair` also if it reaches no API now.
 * With `isRestored` it is always restarted, and so are its pods.
 */
export const redirectAgent = (
  addresses: readonly string[],
  { repair, isRestored = false }: { repair: boolean; isRestored?: boolean },
) =>
  defineScript({
    name: 'redirect-agent',
    body: redirectAgentBody,
    settings: {
      SERVERS: addresses.join(' '),
      REPAIR: repair ? 'true' : '',
      RESTORED: isRestored ? 'yes' : '',
    },
    answer: z.object({ restarted: z.boolean() }),
    timeoutSeconds: STOP_SECONDS + 120,
  })

/** Replaces the address that a server asks at its start, if that is no longer one of these. */
export const redirectServer = (addresses: readonly string[]) =>
  defineScript({
    name: 'redirect-server',
    body: redirectServerBody,
    settings: { SERVERS: addresses.join(' ') },
    answer: z.object({ changed: z.boolean() }),
  })

/** Moves the database of a server aside if etcd has removed its member. `moved` is the new path, or empty. */
export const setAsideMember = () =>
  defineScript({
    name: 'set-aside-member',
    body: setAsideMemberBody,
    answer: z.object({ moved: z.string() }),
    timeoutSeconds: 180,
  })
