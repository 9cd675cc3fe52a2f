import { RELAY_PORT } from '../cilium/hubble.ts'
import { runCiliumAgent } from '../cilium/run-agent.ts'
import { runCiliumOperator } from '../cilium/run-operator.ts'
import { runConformance } from '../conformance/run-conformance.ts'
import { INGRESS_IMAGE } from '../helm/ingress.ts'
import { runHelmInstall } from '../helm/run-helm-install.ts'
import { type Runner, untilStopped } from './runner.ts'
import { namespaceFile } from './sandbox.ts'
import { closeInPod, listenInPod } from './shim.ts'

/** pause, CoreDNS, metrics-server: they have a network namespace and an address, but do nothing. */
const sleep: Runner = ({ signal }) => ({ exited: untilStopped(signal) })

// The default port of agnhost netexec.
const NETEXEC_PORT = 8080

const agnhost: Runner = (context) => {
  const { container, signal } = context
  const [mode = 'pause', ...flags] = [...container.command, ...container.args].filter(
    (word) => !word.endsWith('agnhost'),
  )
  if (mode === 'pause') return sleep(context)
  if (mode !== 'netexec')
    return fail(context, `the local cloud's agnhost supports pause and netexec, not ${mode}`)
  const port = Number(flags.find((flag) => flag.startsWith('--http-port='))?.split('=')[1] ?? NETEXEC_PORT)
  return netexec(context, port, signal)
}

/** Accepts connections, which is all that the stand-in of `hubble` needs. */
const relay: Runner = (context) => netexec(context, RELAY_PORT, context.signal)

/** Answers on its host ports like an ingress controller without an Ingress. On 443 it speaks no TLS. */
const ingress: Runner = ({ pod, container, signal, write }) => {
  let listening = false
  // After a restart of RKE2, the same pod still holds its ports.
  const idOf = (port: number) => `${pod.metadata.uid}-${port}`
  const ports = container.ports.flatMap(({ hostPort }) => hostPort ?? [])
  const serve = async () => {
    try {
      for (const port of ports)
        await listenInPod({
          id: idOf(port),
          netns: null,
          port,
          kind: 'ingress',
          hostname: pod.metadata.name,
        })
    } catch (error) {
      write((error as Error).message)
      return 1
    }
    listening = true
    const code = await untilStopped(signal)
    for (const port of ports) await closeInPod(idOf(port))
    return code
  }
  return { exited: serve(), ready: () => listening }
}

function netexec({ id, pod, sandbox, write }: Parameters<Runner>[0], port: number, signal: AbortSignal) {
  let listening = false
  const serve = async () => {
    try {
      const netns = sandbox ? namespaceFile(sandbox.namespace) : null
      await listenInPod({ id, netns, port, kind: 'netexec', hostname: pod.metadata.name })
      listening = true
      write(`Started HTTP server on port ${port}`)
    } catch (error) {
      write((error as Error).message)
      return 1
    }
    const code = await untilStopped(signal)
    await closeInPod(id)
    return code
  }
  return { exited: serve(), ready: () => listening }
}

function fail({ write }: Parameters<Runner>[0], message: string) {
  write(message)
  return { exited: Promise.resolve(1), ready: () => false }
}

const runners: readonly (readonly [RegExp, Runner])[] = [
  [/\/mirrored-cilium-cilium:/, runCiliumAgent],
  [/\/mirrored-cilium-operator-generic:/, runCiliumOperator],
  [/\/mirrored-cilium-hubble-relay:/, relay],
  [/\/klipper-helm:/, runHelmInstall],
  [INGRESS_IMAGE, ingress],
  [/\/conformance:/, runConformance],
  [/\/agnhost:/, agnhost],
]

/** The simulation of an image. */
export function runnerOf(image: string): Runner {
  return runners.find(([pattern]) => pattern.test(image))?.[1] ?? sleep
}
