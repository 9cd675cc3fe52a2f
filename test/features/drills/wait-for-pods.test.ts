import { expect, jest, test } from '@jest/globals'
import { waitForPods } from '../../../src/features/drills/watch-application.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { aNode } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext } from '../../actions/verify-ha/checks/a-context.ts'

test('after a drill, a system pod that keeps crashing is shown, and then a warning with its cause', async () => {
  const log = { ...silentLog, waiting: jest.fn(), warning: jest.fn() }
  let runs = 0
  const context = aContext(
    ({ settings }) => {
      const missing = settings['IGNORED'].includes('rke2-traefik') ? [] : ['rke2-traefik']
      const crashes = missing.map((name) => ({ name, id: name, runs: ++runs, reason: 'unknown flag' }))
      return { missing, causes: [], crashes }
    },
    { log },
  )
  await waitForPods(context, aNode('server', 1))
  expect(log.waiting).toHaveBeenCalledWith('kube-system', 'rke2-traefik')
  expect(log.warning.mock.calls).toEqual([[expect.stringContaining('unknown flag')]])
})
