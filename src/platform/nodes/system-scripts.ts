import * as z from 'zod'
import { componentsSchema } from '../../decisions/failures/components.ts'
import { crashList } from '../../decisions/failures/crash-loop.ts'
import { compressPython, defineScript, end, pythonProgram } from './define-script.ts'
import awaitSystemBody from './scripts/kubernetes/await-system.py'
import componentsBody from './scripts/kubernetes/check-components.py'
import moveEbsBody from './scripts/kubernetes/move-ebs-controller.py'
import retireBody from './scripts/kubernetes/retire-manifests.sh'
import servicePoolBody from './scripts/kubernetes/service-pool.py'

interface SystemWait {
  readonly scope: 'dns' | 'all'
  readonly withinSeconds: number
  /** Whether `dns` includes RKE2's ingress controller. */
  readonly needsIngress?: boolean
  /** Names of workloads and Jobs that it does not wait for. */
  readonly ignored?: readonly string[]
  /** Releases and workloads that it waits for in any scope, as it does for charts with a HelmChartConfig. */
  readonly configured?: readonly string[]
}

/** Waits on a server for DNS, or for all of kube-system. */
export const awaitSystem = (options: SystemWait) =>
  defineScript({
    name: 'await-system',
    body: pythonProgram(compressPython(awaitSystemBody)),
    settings: {
      SCOPE: options.scope,
      WITHIN: String(options.withinSeconds),
      ALSO: options.needsIngress
        ? 'rke2-traefik rke2-traefik-crd rke2-ingress-nginx rke2-ingress-nginx-controller'
        : '',
      IGNORED: options.ignored?.join(' ') ?? '',
      CONFIGURED: options.configured?.join(' ') ?? '',
    },
    answer: z.object({
      missing: z.array(z.string()),
      crashes: crashList,
      components: componentsSchema.optional(),
    }),
    timeoutSeconds: options.withinSeconds + 120,
  })

/** Says what is missing of kube-system, and why. Runs on a server. @param configured the releases and workloads that the user's settings ask for */
export const componentsScript = (configured: readonly string[]) =>
  defineScript({
    name: 'check-components',
    body: pythonProgram(compressPython(componentsBody)),
    settings: { CONFIGURED: configured.join(' ') },
    answer: componentsSchema.extend({ end }),
    timeoutSeconds: 120,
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

/** Takes the next step in replacing the EBS chart's controller. Runs on a server. @param objects the new controller, its DaemonSet last */
export const moveEbsController = (objects: readonly object[]) =>
  defineScript({
    name: 'move-ebs-controller',
    body: pythonProgram(compressPython(moveEbsBody)),
    settings: { OBJECTS: JSON.stringify(objects) },
    answer: z.object({ missing: z.enum(['nothing', 'controller', 'removal', 'foreign']) }),
  })
