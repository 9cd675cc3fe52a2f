import { findService, isIngressController, pathOf, SYSTEM, servicesUsedBy } from './look-up.ts'
import type { DiagnosisInput } from './problem.ts'
import type { Pod, Service, ServicePort } from './snapshot.ts'

/** A way into a Service that somebody has set up, so that it should lead to a pod. */
export interface Route {
  /** `Ingress shop/web` */
  readonly from: string
  /** Who connects: pods of the ingress controller, if they are known, the API server, or someone outside the cluster. */
  readonly client: readonly Pod[] | 'api' | 'world'
  readonly namespace: string
  readonly name: string
  readonly wantedPort: number | string
  /** Missing if they don't exist. */
  readonly service: Service | undefined
  readonly port: ServicePort | undefined
}

/** The routes of all Ingresses, webhooks and exposed ports. */
export function routesOf(input: DiagnosisInput): Route[] {
  const route = (
    from: string,
    client: Route['client'],
    namespace: string,
    name: string,
    wantedPort: number | string,
  ): Route => {
    const service = findService(input, namespace, name)
    const port = service?.ports.find((one) => one.port === wantedPort || one.name === wantedPort)
    return { from, client, namespace, name, wantedPort, service, port }
  }
  const controllers = input.pods.filter((pod) => isIngressController(pod) && pod.ready && !pod.hostNetwork)
  return [
    ...input.webhooks.map((one) =>
      route(`${one.kind} ${one.name}`, 'api', one.namespace, one.service, one.port),
    ),
    ...input.ingresses.flatMap((ingress) => {
      // With more classes, another controller may serve it.
      const client = input.ingressClasses.length === 1 ? controllers : []
      // For AWS's controller, such a backend is the name of an annotation.
      const routes = ingress.routes.filter(({ port }) => port !== 'use-annotation')
      return routes.map(({ service, port }) =>
        route(`Ingress ${pathOf(ingress)}`, client, ingress.namespace, service, port),
      )
    }),
    ...input.services.flatMap(({ namespace, name, ports }) =>
      ports
        .filter(({ nodePort }) => input.exposed.some((one) => one.port === nodePort))
        .map(({ port, nodePort }) => route(`the exposed port ${nodePort}`, 'world', namespace, name, port)),
    ),
  ]
}

/** Whether anything shows that the Service is meant to answer. Charts have many that are not, such as those for metrics that are off. */
export const isInUse = (input: DiagnosisInput, routes: readonly Route[], service: Service): boolean =>
  routes.some((route) => route.service === service) ||
  (service.namespace !== SYSTEM && (service.type !== 'ClusterIP' || hasFailingClient(input, service)))

export const hasFailingClient = (input: DiagnosisInput, service: Service): boolean =>
  input.pods.some(
    (pod) => !pod.ready && pod.phase !== 'Succeeded' && servicesUsedBy(input, pod).includes(service),
  )
