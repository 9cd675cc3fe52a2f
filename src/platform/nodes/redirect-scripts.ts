import * as z from 'zod'
import { defineScript } from './define-script.ts'
import redirectAgentBody from './scripts/rke2/redirect-agent.sh'
import redirectServerBody from './scripts/rke2/redirect-server.sh'

// `addresses` are those of living servers, or of a load balancer through which nodes join. A node that needs a new one gets the first.

/** Restarts an agent with a new address if it would find no server at its next start; with `repair` also if it reaches no API now. */
export const redirectAgent = (addresses: readonly string[], { repair }: { repair: boolean }) =>
  defineScript({
    name: 'redirect-agent',
    body: redirectAgentBody,
    settings: { SERVERS: addresses.join(' '), REPAIR: repair ? 'true' : '' },
    answer: z.object({ restarted: z.boolean() }),
    timeoutSeconds: 180,
  })

/** Replaces the address that a server asks at its start, if that is no longer one of these. */
export const redirectServer = (addresses: readonly string[]) =>
  defineScript({
    name: 'redirect-server',
    body: redirectServerBody,
    settings: { SERVERS: addresses.join(' ') },
    answer: z.object({ changed: z.boolean() }),
  })
