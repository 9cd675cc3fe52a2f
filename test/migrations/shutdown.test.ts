import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

test.each(['up shop --checks api', 'scale shop --servers 3', 'upgrade shop --checks api'])(
  'the machines of a recorded cluster of 30 days stop at a shutdown after %s',
  async (line) => {
    const { ok, world } = await start({ from: '492a2bda-ec2' })
    const behaviors = () =>
      new Set([...world.instances.values()].map(({ shutdownBehavior }) => shutdownBehavior))
    expect(behaviors()).toEqual(new Set(['terminate']))
    await ok(line)
    expect(behaviors()).toEqual(new Set(['stop']))
  },
)
