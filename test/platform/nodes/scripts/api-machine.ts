import { gzipSync } from 'node:zlib'
import { readWorkloads, type WorkloadQuery } from '../../../../src/features/diagnosis/read-workloads.ts'
import type { NodeRunner, Script } from '../../../../src/platform/nodes/node-runner.ts'
import { outcomeOf } from '../../../../src/platform/nodes/outcome.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { createServingMachine } from './serving-machine.ts'

/** By the last part of their paths, so `api` and `apis` are discovery. null can't be read. */
export type Lists = Record<string, object[] | null>
type Logs = { current?: string; previous?: string }

/** `until` waits for a text in what the recorder has. `restart` breaks all watches, and outdates them. */
export type Step =
  | ['change', 'ADDED' | 'MODIFIED' | 'DELETED', string, object]
  | ['restart', Lists]
  | ['logs', Logs]
  | ['run' | 'until', string]
  | ['ended']

export const runs = (script: Script<unknown>): Step => ['run', commandLine(script)]

type Options = Partial<WorkloadQuery> & { logs?: Logs; steps?: Step[]; flows?: object[] }

/** The snapshot of a server whose API has these lists, after the steps. */
export async function gather(
  lists: Lists,
  { logs = { current: 'listening\n' }, steps = [], flows = [], ...query }: Options = {},
) {
  const machine = createServingMachine([], { kubectl: 'cat "$FAKE/flows"' })
  const server = machine.copy('test/platform/nodes/scripts/fake-api.py')
  machine.writeState('flows', flows.map((flow) => JSON.stringify({ flow })).join('\n'))
  const runner: NodeRunner = {
    async run(script, [node]) {
      const isFirst = script.settings['PART'] === '0'
      machine.writeState('scenario', JSON.stringify({ lists, logs, steps: [...steps, runs(script)] }))
      const { status, stdout, stderr } = machine.enter(
        isFirst ? ['python3', '-IS', server] : ['sh', '-c', commandLine(script)],
      )
      return [
        outcomeOf(script, node, {
          status: status ? 'Failed' : 'Success',
          exitCode: status,
          output: stdout || stderr,
        }),
      ]
    },
  }
  const whole = {
    logsOf: [],
    maxLines: 200,
    maxPacked: 30_000,
    withinSeconds: 300,
    withTraffic: true,
    ...query,
  }
  const snapshot = await readWorkloads(
    runner,
    [{ name: 's', instanceId: 's' }],
    whole,
    new AbortController().signal,
  )
  return { snapshot, machine }
}

/** Later than the start of any recorder. */
export const later = (second = 0): string => new Date(Date.UTC(2100, 0, 1, 0, 0, second)).toISOString()

export const anObject = (name: string, fields: object = {}, metadata: object = {}) => ({
  metadata: { namespace: 'shop', name, uid: name, ...metadata },
  spec: {},
  ...fields,
})

export const anEvent = (kind: string, name: string, reason: string, fields: object = {}) =>
  anObject(`${name}.${reason}`, {
    involvedObject: { kind, namespace: 'shop', name, uid: name },
    ...{ type: 'Warning', reason, message: reason, lastTimestamp: later(), ...fields },
  })

/** The Secret of a revision, as Helm 3 writes it. */
export function aRevision(
  status: string,
  { name = 'web', version = 1, description = '', hook = '', namespace = 'shop' } = {},
) {
  const hooks = [
    { name: 'test', kind: 'Pod', manifest: 'hunter2', events: ['test'], last_run: { phase: hook } },
  ]
  const config = { hooks: [{ name: 'hunter2' }] }
  const stored = {
    name,
    info: { description, status, notes: 'hunter2' },
    config,
    ...(hook && { hooks }),
    version,
  }
  const release = btoa(gzipSync(JSON.stringify(stored)).toString('base64'))
  const labels = { owner: 'helm', name, status, version: String(version) }
  return anObject(
    `sh.helm.release.v1.${name}.v${version}`,
    { data: { release } },
    { namespace, labels, creationTimestamp: later() },
  )
}
