import { type Links, NO_LINKS } from '../../../src/features/diagnosis/dependencies.ts'
import { ownerOf, pathOf } from '../../../src/features/diagnosis/look-up.ts'
import { aDiagnosisInput, podOf } from './a-diagnosis-input.ts'

/** A cluster with the Deployment shop/web on these nodes, to which a test adds workloads and links. */
export function aShop(webNodes: string[]) {
  const input = aDiagnosisInput('with-ingress')
  const links: Links = structuredClone(NO_LINKS)
  const web = { pod: podOf(input, 'web'), service: input.services.find(({ name }) => name === 'web') }
  const place = (name: string, nodes: string[]) =>
    nodes.map((node, at) => {
      links.nodes.push({ name: node, fault: '' })
      return { name: `${name}-${at}`, node, ip: `10.42.9.${links.nodes.length}` }
    })
  web.pod.replicas = place('web', webNodes)
  type Workload = typeof web
  return {
    input,
    links,
    web,
    /** Adds a Deployment and its Service, which leads to port 8080. */
    add(path: string, nodes: string[]): Workload {
      const [namespace, name] = path.split('/')
      const { pod, service } = structuredClone(web)
      const owner = { kind: 'Deployment', name }
      Object.assign(pod, { namespace, owner, labels: { app: name }, replicas: place(name, nodes) })
      Object.assign(service, {
        namespace,
        name,
        selector: { app: name },
        clusterIp: `10.43.9.${input.services.length}`,
      })
      input.pods.push(pod)
      input.services.push(service)
      return { pod, service }
    },
    connect: (from: Workload, to: Workload, more = {}) =>
      links.connections.push({ owner: ownerOf(from.pod), ip: to.pod.replicas[0].ip, port: 8080, ...more }),
    mention: (from: Workload, to: Workload) =>
      links.mentions.push({ owner: ownerOf(from.pod), service: pathOf(to.service) }),
  }
}
export type Shop = ReturnType<typeof aShop>
