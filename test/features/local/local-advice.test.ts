import { afterEach, expect, test } from '@jest/globals'
import { changeOf, findCause, KNOWN_MESSAGES } from '../../../src/decisions/failures/causes.ts'
import { isLogBrief, useLocalAdvice } from '../../../src/runtime/advice.ts'

afterEach(() => useLocalAdvice(false))

test('no known message of a node’s log advises what cloud: local refuses or lacks', () => {
  useLocalAdvice(true)
  const forAws =
    /volume-size|instance (type|profile)|security group|subnet|NAT|(an|another|newer|the) image|8 GiB/
  // Only a machine’s own image can cause these two, and cloud: local has none.
  const reachable = KNOWN_MESSAGES.filter(
    ({ pattern }) => !/another node|unknown user etcd/.test(pattern.source),
  )
  expect(reachable.map(changeOf).filter((change) => forAws.test(change))).toEqual([])
})

test('a full disk has a remedy for each cloud', () => {
  expect(findCause('no space left on device')?.change).toMatch(/^increase volume-size/)
  useLocalAdvice(true)
  expect(findCause('no space left on device')?.change).toMatch(/^free disk space on the runner/)
})

test('a command in such a job gets its advice, and keeps its own output', () => {
  useLocalAdvice(true, { isCommand: true })
  expect(findCause('no space left on device')?.change).toMatch(/^free disk space on the runner/)
  expect(isLogBrief()).toBe(false)
})

test('a kernel that is too new for Cilium has a cause', () => {
  expect(findCause('error="detect support for FnSetRetval for program type CGroupSock')).toMatchObject({
    cause: expect.stringContaining('Linux 7.2'),
    change: expect.stringContaining('rke2-version'),
  })
})
