import * as z from 'zod'
import { defineScript } from '../../platform/nodes/define-script.ts'
import { linkShell } from '../../platform/nodes/lib/link.ts'
import { type Published, parameterSettings } from '../../platform/nodes/scripts.ts'
import awaitBalancerBody from './scripts/await-balancer.sh'
import checkApi from './scripts/check-api.sh'
import checkServers from './scripts/check-servers.sh'
import checkSideBody from './scripts/check-side.sh'
import configureBalancerBody from './scripts/configure-balancer.sh'
import installBalancerBody from './scripts/install-balancer.sh'
import loseSideBody from './scripts/lose-side.sh'
import proveCheckBody from './scripts/prove-check.sh'
import publishIdentityBody from './scripts/publish-identity.sh'
import readyz from './scripts/readyz.sh'
import streamModule from './scripts/stream-module.sh'

// Scripts for the two machines with nginx and keepalived, and for the servers behind them.

/** Installs nginx and keepalived, and starts neither. */
export const installBalancer = () =>
  defineScript({
    name: 'install-balancer',
    body: installBalancerBody,
    siblings: { 'stream-module': streamModule },
    answer: z.object({ fresh: z.boolean() }),
    timeoutSeconds: 900,
  })

/** Stores a client certificate for the pair in Parameter Store. Runs on a server. */
export const publishIdentity = (published: Published) =>
  defineScript({
    name: 'publish-identity',
    body: publishIdentityBody,
    settings: parameterSettings(published),
    answer: z.object({ published: z.literal(true) }),
  })

/** Configures and starts one side, or updates it without closing a connection. */
export const configureBalancer = (options: {
  nginx: string
  keepalived: string
  floating: string
  ownAddress: string
  /** The parameter that `publishIdentity` has written. */
  identity: string
}) =>
  defineScript({
    name: 'configure-balancer',
    body: configureBalancerBody,
    siblings: { 'stream-module': streamModule },
    settings: {
      // nginx itself reads a variable NGINX.
      NGINX_CONFIG: options.nginx,
      KEEPALIVED_CONFIG: options.keepalived,
      FLOATING: options.floating,
      OWN_ADDRESS: options.ownAddress,
      IDENTITY: options.identity,
      CHECK_API: linkShell(checkApi, { readyz }),
      CHECK_SERVERS: linkShell(checkServers, { readyz }),
    },
    answer: z.object({ changed: z.boolean() }),
  })

/** What keepalived's health check was seen to do on one side. The floating address doesn't move. */
export const proveCheck = (withinSeconds: number) =>
  defineScript({
    name: 'prove-check',
    body: proveCheckBody,
    settings: { WITHIN: String(withinSeconds) },
    answer: z.object({
      ran: z.boolean(),
      /** Through nginx. */
      passed: z.boolean(),
      /** Without nginx. */
      failed: z.boolean(),
      /** The end of keepalived's log, unless all is well. */
      log: z.string(),
    }),
    timeoutSeconds: withinSeconds + 30,
  })

/** Waits until a server reaches the API and RKE2 through the floating address. `error` is empty when it does. */
export const awaitBalancer = (floating: string, withinSeconds: number) =>
  defineScript({
    name: 'await-balancer',
    body: awaitBalancerBody,
    settings: { FLOATING: floating, WITHIN: String(withinSeconds) },
    answer: z.object({ error: z.string() }),
    timeoutSeconds: withinSeconds + 30,
  })

const side = z.object({
  nginx: z.boolean(),
  keepalived: z.boolean(),
  /** Whether this machine has the floating address. */
  active: z.boolean(),
  /** The addresses of the servers in the configuration of nginx. */
  servers: z.array(z.string()),
})

export const checkSide = (floating: string) =>
  defineScript({
    name: 'check-side',
    body: checkSideBody,
    settings: { FLOATING: floating },
    answer: side,
    timeoutSeconds: 30,
  })

/** Makes a machine of the load balancer silent for some seconds, as a power loss does. It comes back by itself. */
export const loseSide = (floating: string, seconds: number) =>
  defineScript({
    name: 'lose-side',
    body: loseSideBody,
    causesOutage: true,
    settings: { FLOATING: floating, AWAY: String(seconds) },
    answer: z.object({ back: z.literal(true) }),
    timeoutSeconds: seconds + 60,
  })
