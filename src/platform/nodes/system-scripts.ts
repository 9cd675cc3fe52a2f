import * as z from 'zod'
import { defineScript, pythonProgram } from './define-script.ts'
import awaitSystemBody from './scripts/kubernetes/await-system.py'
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
