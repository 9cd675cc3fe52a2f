import { afterEach, expect, test } from '@jest/globals'
import { changeOf, findCause, KNOWN_MESSAGES } from '../../../src/decisions/failures/causes.ts'
import { doubtWarnings } from '../../../src/decisions/state/doubt.ts'
import { liftHint } from '../../../src/platform/aws/instance-protection.ts'
import { isLogBrief, useLocalAdvice } from '../../../src/runtime/advice.ts'
import { UserError } from '../../../src/runtime/errors.ts'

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

test.each([
  ['Check the name of the bucket. To create one: aws s3 mb s3://NAME', 'Check the name of the bucket.'],
  [
    'They stay. To see them: aws s3api list-object-versions --bucket a.b. Move them.',
    'They stay. Move them.',
  ],
  ['Fix it.\n  kubectl get pods\n  aws ec2 describe-subnets', 'Fix it.\n  kubectl get pods'],
  [
    liftHint(['aws elbv2 modify-it', 'for id in a b; do aws ec2 modify-it; done']),
    expect.stringMatching(/^The nodes/),
  ],
  [
    'Check aws-region. cloud-provider: aws would serve them. See:',
    'Check aws-region. cloud-provider: aws would serve them. See:',
  ],
])('on the runner, %j has no command for the real AWS', (hint, onRunner) => {
  expect(new UserError('failed', { hint }).hint).toBe(hint)
  useLocalAdvice(true)
  expect(new UserError('failed', { hint }).hint).toEqual(onRunner)
})

test('on the runner, a resource in doubt is named without a command for the real AWS', () => {
  useLocalAdvice(true)
  const volume = { kind: 'volume', name: 'vol-1', why: 'It has no tag.', command: 'aws ec2 delete-volume' }
  expect(doubtWarnings([volume])).toEqual([expect.stringMatching(/vol-1\. It has no tag\.$/)])
})
