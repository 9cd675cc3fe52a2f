import { expect, test } from '@jest/globals'
import { running } from '../../operations/running.ts'

test.each(['load shop ./first.tar', 'up shop --images ./first.tar --checks api'])(
  '%s fails while a pod runs another build',
  async (line) => {
    const { account, run } = await running()
    account.scripts['evict-outdated'] = () => ({
      evicted: 0,
      remaining: [{ pod: 'shop/test', reason: 'unmanaged' }],
    })
    expect(await run(line)).toFailWith('old-build-runs', 'shop/test has no controller')
  },
)
