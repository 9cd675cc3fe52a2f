import { machineSpec, startTestHypervisor, type TestHypervisor } from '../test-hypervisor.ts'
import { createFakeAgentService } from './fake-agent-service.ts'

/** A finished step with the status of its document. */
interface StepReply {
  document: string
  status: string
  code: number
  output: string
  standardOutput: string
  standardError: string
}

export const INSTANCE = 'i-1'

/** A machine whose stand-in agent has registered with the test's fake service. `speed` divides its waits. */
export async function startTestAgent(speed = 20) {
  const service = createFakeAgentService()
  const hypervisor: TestHypervisor = await startTestHypervisor(
    (request, response) => void service.handle(request, response),
    { speed },
  )
  await hypervisor.call('create', machineSpec(1))
  await service.until(() => service.seen.some(({ operation }) => operation === 'GetMessages'))
  const send = (script: string, parameters: Record<string, unknown> = {}) =>
    service.sendCommand({
      instanceId: INSTANCE,
      parameters: { commands: script.split('\n'), ...parameters },
    })
  const stepOf = async (messageId: string): Promise<StepReply> => {
    const reply = await service.final(messageId)
    return { document: reply.documentStatus, ...reply.runtimeStatus['aws:runShellScript'] } as StepReply
  }
  return {
    service,
    send,
    stepOf,
    run: (script: string, parameters: Record<string, unknown> = {}) => stepOf(send(script, parameters)),
    /** Runs a script in the machine, without the agent, and returns its output. */
    inside: async (script: string) => (await hypervisor.run(INSTANCE, script)).stdout.trim(),
    until: (script: string) => hypervisor.until(INSTANCE, script),
    /** Simulates a power loss. */
    crash: async () => {
      await hypervisor.call('stop', INSTANCE, { force: true })
      await hypervisor.call('start', INSTANCE)
    },
    close: hypervisor.close,
  }
}
export type TestAgent = Awaited<ReturnType<typeof startTestAgent>>
