import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { API_ADDRESS } from '../../../src/machines/firewall.ts'
import { siteMachine } from '../../../src/machines/site.ts'
import { startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

let site: TestHypervisor
beforeAll(async () => {
  site = await startTestHypervisor(async (_, response) => void response.end())
})
afterAll(() => site.close())

const GATEWAY = `curl -sf http://${API_ADDRESS} && ip -4 neighbour | grep -o 'lladdr [0-9a-f:]*' | sort -u`

test('the gateway keeps its hardware address, which machines remember, when one of them loses power', async () => {
  const [first, second] = [siteMachine(1), siteMachine(2)]
  await site.call('create', first)
  const { stdout: before } = await site.run(first.instanceId, GATEWAY)
  expect(before).toContain('lladdr')
  await site.call('stop', first.instanceId, { force: true })
  await site.call('create', second)
  expect((await site.run(second.instanceId, GATEWAY)).stdout).toBe(before)
})
