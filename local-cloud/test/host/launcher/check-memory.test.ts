import { expect, test } from '@jest/globals'
import { checkMemory, memoryOf } from '../../../src/host/launcher/check-memory.ts'

const sizes: [number, number, number][] = [
  [3, 0, 5625],
  [3, 3, 7776],
  [1, 0, 2348],
]
test.each(sizes)('%d servers and %d agents of a real RKE2 need %d MiB', (servers, agents, mib) => {
  expect(memoryOf({ servers, agents })).toBe(mib)
  expect(() => checkMemory({ servers, agents }, mib)).not.toThrow()
  expect(() => checkMemory({ servers, agents }, mib - 1)).toThrow(
    new RegExp(
      `^${servers} servers and ${agents} agents of a real RKE2 need .* GiB of memory, and .* GiB are free`,
    ),
  )
})

// Of its 7 GB, the system and the runner's own programs use about one.
const PRIVATE_RUNNER_MIB = 6e9 / 1024 ** 2

test('a private repository’s runner takes one server, and refuses three with an agent', () => {
  expect(() => checkMemory({ servers: 1, agents: 0 }, PRIVATE_RUNNER_MIB)).not.toThrow()
  expect(() => checkMemory({ servers: 3, agents: 1 }, PRIVATE_RUNNER_MIB)).toThrow('need 6.2 GiB of memory')
})
