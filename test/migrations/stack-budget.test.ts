import { expect, test } from '@jest/globals'
import { PULL_REQUEST } from '../security/stack.ts'
import { withStack } from '../security/with-stack.ts'
import { recordedStack } from './recordings.ts'

test('a budget without limits for load balancers is read, with its other limits', async () => {
  const { actAs, refused } = await withStack({}, {}, recordedStack('2db64cd4'))
  actAs(PULL_REQUEST)
  const line = 'up pr-1 --load-balancer internet-facing --allowed-cidrs 203.0.113.0/24 --volume-size 2000'
  expect(await refused(line, 'budget-exceeded', 'PullRequestVolumeSize')).not.toContain(
    'PullRequestPublicBalancer',
  )
})
