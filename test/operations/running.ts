import { expect } from '@jest/globals'
import { play } from '../simulator/play.ts'

export const ONE = '--servers 1 --agents 1 --balancer none'
const DAY = 86_400_000

/** A play whose `ok` expects success, and whose `refused` expects a failure that has changed nothing. */
export async function start(options = {}) {
  const played = await play(options)
  const ok = async (line: string) => {
    const result = await played.run(line)
    expect(result.exitCode === 0 ? 0 : result.text).toBe(0)
    return result
  }
  const refused = async (line: string) => {
    const before = played.machines()
    const { exitCode, text } = await played.run(line)
    expect(exitCode === 1 ? 1 : text).toBe(1)
    expect(played.machines()).toEqual(before)
    return text
  }
  const names = (cluster?: string) => played.machines(cluster).map(({ name }) => name)
  /** Days until each machine shuts itself down. */
  const daysLeft = () => played.machines().map(({ endsAt }) => Math.round((endsAt - played.time.now()) / DAY))
  /** Calls AWS behind the back of the product. */
  const call = (service: string, operation: string, input: object) =>
    Promise.all([
      played.account.handlers[service][operation](input, { service, operation, region: played.world.region }),
      played.wait('1s'),
    ])
  return { ...played, call, ok, refused, names, daysLeft }
}

/** The same with a cluster. */
export async function running(options = ONE, name = 'shop') {
  const played = await start()
  await played.ok(`up ${name} ${options}`)
  return played
}
