import { expect, test } from '@jest/globals'
import type { Context } from '../../../src/context/context.ts'
import { withRollback } from '../../../src/features/upgrade/rollback.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { aNode } from '../../actions/verify-ha/checks/a-cluster.ts'

test.each(['server', 'agent'] as const)(
  'a run that is aborted while a %s restarts rolls nothing back',
  async (role) => {
    const sent: unknown[] = []
    const signal = AbortSignal.abort()
    const context = {
      changes: { pending: ['rke2-config'] },
      spec: { timeout: 20 },
      runner: { run: async (script) => void sent.push(script) },
      log: silentLog,
      signal,
    } as unknown as Context
    const restart = withRollback(context, [aNode(role, 1)], role, () => Promise.reject(signal.reason))
    await expect(restart).rejects.toBe(signal.reason)
    expect(sent).toEqual([])
  },
)
