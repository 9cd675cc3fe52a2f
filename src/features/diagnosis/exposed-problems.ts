import { advice } from '../../runtime/advice.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { isActive, nodesOf, ownerOf, pathOf, portsOf } from './look-up.ts'
import type { DiagnosisInput, Problem } from './problem.ts'
import { isComplete } from './snapshot.ts'

/** The ports of `expose` on which nothing listens. A Service behind one is followed with the other routes. */
export function exposedProblems(input: DiagnosisInput): Problem[] {
  if (!isComplete(input, 'pods', 'services')) return []
  return input.exposed.flatMap(({ port, nodes, isHealthy }) => {
    if (isHealthy || input.services.some(({ ports }) => ports.some(({ nodePort }) => nodePort === port)))
      return []
    const pods = input.pods.filter(
      (pod) => isActive(pod) && portsOf(pod).some(({ hostPort }) => hostPort === port),
    )
    const running = nodesOf(pods)
    // It has a problem of its own, or has only just started.
    if (pods.length && (!running.length || running.some((node) => nodes.includes(node)))) return []
    const elsewhere = pods.map(
      (pod) =>
        `${ownerOf(pod)} has that hostPort on ${listNames(running)}. Run it on ${listNames(nodes)} instead.`,
    )
    const hint = elsewhere[0] ?? serviceAdvice(input, port)
    return {
      kind: hint ? 'route' : 'exposed',
      standing: hint ? 'cause' : 'suspect',
      about: [],
      title: `The exposed port ${port} leads nowhere: nothing listens on it on ${listNames(nodes)}`,
      details: [
        hint ||
          `It needs a pod with hostPort: ${port} there${port >= 30_000 ? `, or a Service with nodePort: ${port}` : ''}.`,
      ],
    }
  })
}

/** For a Service that has the number as its own port, as k3d would need it. Empty without one. */
function serviceAdvice({ services }: DiagnosisInput, wanted: number): string {
  const service = services.find(
    ({ type, ports }) => type !== 'ClusterIP' && ports.some(({ port }) => port === wanted),
  )
  const nodePort = service?.ports.find(({ port }) => port === wanted)?.nodePort
  if (!service || !nodePort) return ''
  const expose = advice({ aws: `${nodePort}`, local: `${wanted}:${nodePort}` })
  return `expose leads to a port of the nodes, not of the Service ${pathOf(service)}. Give that a fixed nodePort: ${nodePort}, and set ${settingOf('expose', expose)}.`
}
