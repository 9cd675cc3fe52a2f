import * as z from 'zod'
import { defineScript, pythonProgram } from './define-script.ts'
import awaitSystemBody from './scripts/kubernetes/await-system.py'
import retireBody from './scripts/kubernetes/retire-manifests.sh'
import servicePoolBody from './scripts/kubernetes/service-pool.py'

/** Waits on a server for DNS, or for all of kube-system. @param options.explains whether it looks up why pods are not ready */
export const awaitSystem = (options: { scope: 'dns' | 'all'; withinSeconds: number; explains: boolean }) =>
  defineScript({
    name: 'await-system',
    body: pythonProgram(awaitSystemBody),
    settings: {
      SCOPE: options.scope,
      WITHIN: String(options.withinSeconds),
      EXPLAINS: String(options.explains),
    },
    answer: z.object({ missing: z.array(z.string()), causes: z.array(z.string()) }),
    timeoutSeconds: options.withinSeconds + 120,
  })

/** Creates Cilium's pool of addresses for Services of type LoadBalancer. Runs on a server. @param range a CIDR */
export const servicePool = (range: string) =>
  defineScript({
    name: 'service-pool',
    body: pythonProgram(servicePoolBody),
    settings: { RANGE: range },
    answer: z.object({ applied: z.boolean() }),
  })

/**
 * Moves the applied manifests of the cluster's creation to `server/applied-manifests`. Runs on every server.
 * @param given names of the files in the input `manifests`, if this run has it
 */
export const moveAppliedManifests = (given: readonly string[]) =>
  defineScript({
    name: 'retire-manifests',
    body: retireBody,
    settings: { GIVEN: given.join('\n') },
    answer: z.object({ retired: z.number() }),
  })
