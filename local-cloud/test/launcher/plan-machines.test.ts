import { expect, test } from '@jest/globals'
import { UserError } from '../../../src/runtime/errors.ts'
import { planMachines } from '../../src/launcher/plan-machines.ts'

async function planWithRoomFor(room: number, servers?: number) {
  const warnings: string[] = []
  const plan = (nodes) =>
    nodes.servers > room ? Promise.reject(new UserError(`${nodes.servers} need more`)) : Promise.resolve(7)
  const diskBytes = await planMachines({ servers, agents: 0 }, plan, (line) => warnings.push(line))
  return { diskBytes, warnings }
}

test('a known size gets its disks, or is refused', async () => {
  expect(await planWithRoomFor(1, 1)).toEqual({ diskBytes: 7, warnings: [] })
  await expect(planWithRoomFor(1, 3)).rejects.toThrow('3 need more')
})

test('an unknown size is refused only if one server does not fit, with a warning if three do not', async () => {
  await expect(planWithRoomFor(0)).rejects.toThrow('1 need more')
  expect((await planWithRoomFor(1)).warnings).toEqual([expect.stringContaining("three don't: 3 need more")])
  expect(await planWithRoomFor(3)).toEqual({ diskBytes: undefined, warnings: [] })
})
