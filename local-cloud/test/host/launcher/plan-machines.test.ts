import { expect, test } from '@jest/globals'
import { UserError } from '../../../../src/runtime/errors.ts'
import { planMachines } from '../../../src/host/launcher/plan-machines.ts'

function planWithRoomFor(room: number, servers?: number) {
  const warnings: string[] = []
  const plan = (nodes) => {
    if (nodes.servers > room) throw new UserError(`${nodes.servers} need more`)
    return 7
  }
  const diskBytes = planMachines({ servers, agents: 0 }, plan, (line) => warnings.push(line))
  return { diskBytes, warnings }
}

test('a known size gets its disks, or is refused', () => {
  expect(planWithRoomFor(1, 1)).toEqual({ diskBytes: 7, warnings: [] })
  expect(() => planWithRoomFor(1, 3)).toThrow('3 need more')
})

test('an unknown size is refused only if one server does not fit, with a warning if three do not', () => {
  expect(() => planWithRoomFor(0)).toThrow('1 need more')
  expect(planWithRoomFor(1).warnings).toEqual([expect.stringContaining("three don't: 3 need more")])
  expect(planWithRoomFor(3)).toEqual({ diskBytes: undefined, warnings: [] })
})
