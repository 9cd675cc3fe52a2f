import { join } from 'node:path'
import { DISK_BASE, startFlags } from '../local-cloud/client.ts'
import { ciliumValues, helmChartConfig } from '../src/decisions/cilium/cilium-values.ts'
import { failurePolicy } from '../src/decisions/rke2/failure-policy.ts'
import { commandLine } from '../src/platform/nodes/script.ts'
import { awaitSystem } from '../src/platform/nodes/system-scripts.ts'
import { quote } from '../src/runtime/quote.ts'
import { dist } from '../test/e2e/cloud.ts'
import type { LocalRunner } from '../test/e2e/local-runner.ts'
import script from './by-hand.sh'

const PORT = 8100
const CILIUM = { agents: 0, hubble: true, wireguard: false, ciliumValues: {} }

/** Starts the sandboxes of a local cloud that shares no installation. Machines exist already, so that is no part of the time by hand. */
export async function prepareByHand(runner: LocalRunner, releases: string, servers: number) {
  const flags = startFlags({ rke2: releases, port: PORT, state: DISK_BASE, internet: true })
  const start = [process.execPath, join(dist, 'local-cloud/index.js'), 'start', ...flags].map(quote).join(' ')
  const curl = `curl -sS --fail-with-body --noproxy '*' http://127.0.0.1:${PORT}/_local-cloud`
  const ask = (request: object) => runner.run(`${curl}/site -d ${quote(JSON.stringify(request))}`)
  const pid = await runner.run(`${start} </dev/null >/dev/null 2>&1 & echo $!`)
  const stop = () => runner.run(`kill ${pid}; timeout 90 tail --pid ${pid} -f /dev/null`)

  const addresses: string[] = []

  /** Servers start one after the other, as RKE2's manual says. It ends with the step's own last wait, so that both have the same finishing line. */
  async function install(): Promise<void> {
    const release = `http://mirror.local-cloud.internal/rke2/${encodeURIComponent(runner.versions[0] ?? '')}`
    const cilium = helmChartConfig(
      ciliumValues({ ...CILIUM, servers }),
      failurePolicy(runner.versions.slice(0, 1)),
    )
    for (const at of addresses.keys()) {
      const variables = `RELEASE=${quote(release)} CILIUM=${quote(cilium)} SERVER=${at ? addresses[0] : ''}`
      const { code, output } = JSON.parse(
        await ask({ machine: at + 1, script: `${variables} bash -c ${quote(script)}` }),
      )
      if (code) throw new Error(`the installation by hand failed:\n${output}`)
    }
    const wait = commandLine(awaitSystem({ scope: 'all', withinSeconds: 240 }))
    const end = JSON.parse(await ask({ machine: 1, script: wait }))
    if (!end.output.includes('"missing":[]')) throw new Error(`kube-system is not ready:\n${end.output}`)
  }

  try {
    await runner.run(`${curl}/machines --retry 120 --retry-delay 1 --retry-connrefused`)
    for (let machine = 1; machine <= servers; machine++)
      addresses.push(JSON.parse(await ask({ machine })).address)
    return { install, stop }
  } catch (error) {
    await stop()
    throw error
  }
}
