import { randomBytes } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import type { RecordedCommand } from '../local-cloud/src/services/recorded-agent.ts'
import { type Machines, packedPlacement } from '../test/phases/recorded-machines.ts'
import { scriptOf, settingsOf } from '../test/sequences/account/script-settings.ts'

type Answer = (settings: Readonly<Record<string, string>>) => object

/** Random, so that it is as large when it is packed. It needs two parts, and a call of its own for each. */
const OUTPUT_BYTES = 20_000
const PART_BYTES = 17_000
const PODS_OF_NODE = 10

const requests = { accepted: 20, refused: 0, longestGapMs: 100 }
const file = (text: string) => ({ parts: 1, part: gzipSync(text).toString('base64'), end: true })

function execAnswer(): Answer {
  const stdout = randomBytes(OUTPUT_BYTES).toString('base64')
  const packed = gzipSync(JSON.stringify({ ending: 'exited', code: 0, stdout }))
  return ({ PART }) => ({
    parts: Math.ceil(packed.length / PART_BYTES),
    part: packed.subarray(Number(PART) * PART_BYTES, (Number(PART) + 1) * PART_BYTES).toString('base64'),
    end: true,
  })
}

/** Ten Deployments that have a pod on every agent. */
function placementOf(names: readonly string[]) {
  const allocatable = { cpu: 2, memory: 8e9, pods: 110 }
  const nodes = names.map((name) => ({ name, ready: true, allocatable }))
  const agents = names.filter((name) => name.includes('agent'))
  const workloads = Array.from({ length: PODS_OF_NODE }, (_, at) => `Deployment shop/app${at}`)
  const pod = { namespace: 'shop', ready: true, requests: { cpu: 0.1, memory: 2e8 } }
  const pods = agents.flatMap((node) => workloads.map((workload) => ({ ...pod, workload, node })))
  const replicas = Object.fromEntries(workloads.map((workload) => [workload, agents.length]))
  return packedPlacement({ nodes, pods, replicas })
}

/** What healthy nodes with these names answer to `exec`, `load` and `upgrade`. They have no state, so they always lack the images. */
export function day2Answers(names: readonly string[], version: string): Machines['answers'] {
  const placement = placementOf(names)
  const answers: Record<string, Answer> = {
    exec: execAnswer(),
    'find-images': ({ IMAGES = '[]' }) => ({
      platform: 'linux/amd64',
      states: JSON.parse(IMAGES).map(() => 'missing'),
    }),
    'load-image': () => ({}),
    'running-nodes': () => ({ leads: false, groups: [{ version, names: names.map((name) => [name]) }] }),
    'read-placement': () => placement,
    'chart-settings': () => ({ ingress: 'traefik' }),
    'check-settings': () => ({ faults: [] }),
    'check-space': () => ({ release: 1e9, disks: [{ path: '/var/lib', free: 20e9, size: 30e9 }] }),
    'save-snapshot': () => ({ end: true }),
    'download-rke2': ({ RKE2_VERSION }) => ({ version: RKE2_VERSION }),
    'upgrade-rke2': () => ({ state: 'active' }),
    'hand-over-leadership': () => ({ led: false, leader: '' }),
    'await-restarted': () => ({ missing: '' }),
    'await-settled': () => ({ missing: '' }),
    'drill-find': () => ({ run: '', holder: null, stopped: true, until: 0, now: Date.now(), end: true }),
    'drill-writer': () => ({ state: 'started', end: true }),
    'drill-writes': () => ({
      ...{ running: true, ...requests, reads: requests, balancer: requests },
      ...{ sinceLastMs: 10, now: Date.now(), electionMs: null, leases: [], end: true },
    }),
    'request-log': () => file(`${Date.now()} write ok 5 1\n${Date.now()}\n`),
    ...Object.fromEntries(
      ['drill-writer-stop', 'drill-watch', 'request-keep'].map((name) => [name, () => ({ end: true })]),
    ),
  }
  return Object.fromEntries(
    Object.entries(answers).map(([name, answer]) => [
      name,
      ({ commands }: RecordedCommand) => ({
        exitCode: 0,
        stdout: `${JSON.stringify(answer(settingsOf(scriptOf(commands[0] ?? ''))))}\n`,
      }),
    ]),
  )
}
