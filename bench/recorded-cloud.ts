import { authorityOf } from '../local-cloud/src/services/authority.ts'
import { createServices } from '../local-cloud/src/services/create-services.ts'
import { recordHypervisor } from '../local-cloud/src/services/record-hypervisor.ts'
import type { RecordedCommand } from '../local-cloud/src/services/recorded-agent.ts'
import { serveS3 } from '../local-cloud/src/services/s3/serve-s3.ts'
import type { Call, Handlers } from '../local-cloud/src/wire/service.ts'
import { listExistingResources } from '../local-cloud/src/world/existing-resources.ts'
import type { TriggeredFault } from '../local-cloud/src/world/faults.ts'
import { createWorld, type World } from '../local-cloud/src/world/world.ts'
import { startWireServer } from '../local-cloud/test/wire/wire-server.ts'
import { systemClock } from '../src/runtime/clock.ts'
import { storedKubeconfig } from '../test/decisions/state/stored-kubeconfig.ts'
import { countCalls, type Machines, nodeAnswer } from '../test/phases/recorded-machines.ts'
import type { BenchCloud } from './bench-cloud.ts'

export interface RecordedOptions {
  /** Default 100. */
  speed?: number
  onFault?: (fault: TriggeredFault) => void
  /** Wraps each call over HTTP. */
  around?: (call: Call, input: Readonly<Record<string, unknown>>, work: () => unknown) => unknown
}

/** A local cloud with recorded machines, and the number of calls by operation. */
export async function startRecordedCloud({ speed = 100, onFault, around }: RecordedOptions = {}) {
  const controller = new AbortController()
  const world = createWorld({
    clock: systemClock,
    speed,
    signal: controller.signal,
    ...(onFault ? { onFault } : {}),
  })
  const machines: Machines = { started: new Set(), ran: [], answers: {} }
  const calls = new Map<string, number>()
  const hypervisor = recordHypervisor({
    world,
    answer: (command) => {
      if (command.comment.endsWith('publish-kubeconfig')) void storeKubeconfig(handlers, world, command)
      return nodeAnswer(machines, command)
    },
  })
  const handlers: Handlers = createServices(world, hypervisor, { report: console.error })
  hypervisor.connect(handlers)
  const server = await startWireServer(
    watched(countCalls(handlers, calls), around),
    {
      authority: authorityOf(world),
    },
    (wire) => serveS3(world, wire),
  )
  const cloud: BenchCloud = {
    endpoint: server.endpoint,
    ...world.userKey,
    // Recorded machines only support these checks.
    inputs: {
      'rke2-version': 'v1.35.4+rke2r1',
      'artifact-url': 'http://mirror.example/rke2',
      checks: 'zones,connectivity',
    },
    listResources: async () => listExistingResources(world),
    stop: async () => {
      controller.abort()
      await server.close()
    },
  }
  return { ...cloud, world, handlers, machines, calls }
}

/** Does what the script would do on a node: stores the kubeconfig in the parameter from its settings, with the cluster's tags. */
async function storeKubeconfig(
  handlers: Handlers,
  { region, parameters }: World,
  { commands }: RecordedCommand,
): Promise<void> {
  const [, packed = ''] = /printf %s (\S+)/.exec(commands[0] ?? '') ?? []
  const script = Buffer.from(packed, 'base64').toString()
  const [, Name] = /^export PARAMETER='(.*?)'$/m.exec(script) ?? []
  // If a response was lost, the command runs twice.
  if (parameters.has(Name ?? '')) return
  const [, tags = ''] = /^export TAGS='([^']*)'$/m.exec(script) ?? []
  const Tags = tags.split('\n').map((tag) => ({ Key: tag.split('=')[0], Value: tag.split(/=(.*)/)[1] }))
  const put = { service: 'ssm', operation: 'PutParameter' } as const
  const caller = { region, accessKeyId: undefined, sourceAddress: undefined, requestId: '' }
  const input = { Name, Value: storedKubeconfig(), Type: 'SecureString', Tags }
  await handlers.ssm?.['PutParameter']?.(input, { ...put, ...caller })
}

function watched(handlers: Handlers, around: RecordedOptions['around']): Handlers {
  if (!around) return handlers
  const operations = Object.entries(handlers).map(([service, of]) => [
    service,
    Object.fromEntries(
      Object.entries(of ?? {}).map(([name, handle]) => [
        name,
        (input: Record<string, unknown>, call: Call) => around(call, input, () => handle(input, call)),
      ]),
    ),
  ])
  return Object.fromEntries(operations) as Handlers
}
