import { hostname } from 'node:os'
import { untilStopped } from '../../kubelet/runner.ts'
import { scaleBy } from '../../timing.ts'
import { newAgentState } from '../exec.ts'
import { followPolicies } from '../follow-policies.ts'
import { startProber } from '../health.ts'
import { followPeers, joinNetwork, writeCniConfig } from '../join-network.ts'
import { answerHealth } from './answer-health.ts'
import { serveCommands } from './command-socket.ts'
import { readSettings } from './config-map.ts'
import { followServices } from './follow-services.ts'
import { startProgram } from './program.ts'
import { serveProbes } from './serve-probes.ts'
import { accountClient } from './service-account.ts'

/** The same path as for Cilium's own agent, in the directory that the chart mounts. */
const CNI_CONFIG = '/host/etc/cni/net.d/05-cilium.conflist'

/** Cilium's default port. */
const PROBE_PORT = '9879'

/** Runs `cilium-agent` in a container of RKE2's own chart. When it stops, the pod network keeps working. */
export async function runAgent(): Promise<number> {
  const { write, signal } = startProgram()
  const settings = readSettings()
  const nodeName = process.env['K8S_NODE_NAME'] ?? hostname()
  const view = newAgentState(nodeName, settings)
  await serveProbes(Number(settings['agent-health-port'] ?? PROBE_PORT), () => view.ready)
  await serveCommands(view)
  const host = { nodeName, api: accountClient(), write, settings, scale: scaleBy(1), signal }
  const self = await joinNetwork(host)
  await followServices(host, self)
  await answerHealth(self, host)
  followPeers(host, self, (nodes) => {
    view.nodes = nodes
  })
  followPolicies(host)
  view.health = startProber({ ...host, known: () => view.nodes })
  writeCniConfig(CNI_CONFIG, {
    cniVersion: '1.0.0',
    name: 'cilium',
    plugins: [{ type: 'cilium-cni', podCidr: self.podCidr, capabilities: { portMappings: true } }],
  })
  view.ready = true
  write('level=info msg="Daemon initialization completed"')
  return untilStopped(signal)
}
