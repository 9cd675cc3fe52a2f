import { expect, test } from '@jest/globals'
import { cloudFlags } from '../../../src/features/local/run-local.ts'

test.each([
  [{ speed: '5' }, false, '5'],
  [{ speed: '5' }, true, '5'],
  [{}, false, '60'],
  [{}, true, undefined],
])('with %j and keep: %s, the local cloud gets the speed %s', async (values, keep, speed) => {
  const flags = await cloudFlags({ values }, { keep }, false, new AbortController().signal)
  expect(/--speed[ =](\d+)/.exec(flags.join(' '))?.[1]).toBe(speed)
})
