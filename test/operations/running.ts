import { expect } from '@jest/globals'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import { play } from '../simulator/play.ts'

export const ONE = '--servers 1 --agents 1 --balancer none'
const DAY = 86_400_000

/** A play whose `ok` expects success, and whose `refused` expects an error with that code, and unchanged machines. */
export async function start(options = {}) {
  const played = await play(options)
  const ok = async (line: string) => {
    const result = await played.run(line)
    expect(result.exitCode === 0 ? 0 : result.text).toBe(0)
    return result
  }
  const refused = async (line: string, code: string, ...facts: (string | RegExp)[]) => {
    const before = played.machines()
    const result = await played.run(line)
    expect(result).toFailWith(code, ...facts)
    expect([result.exitCode, played.machines()]).toEqual([1, before])
    return result.text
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
  /** Runs `work` before AWS carries out each such call. @returns a function that ends this */
  const before = (service: string, operation: string, work: (input) => unknown) => {
    const handlers = played.account.handlers[service]
    const handle = handlers[operation]
    handlers[operation] = (input, ...rest) => {
      work(input)
      return handle(input, ...rest)
    }
    return () => Object.assign(handlers, { [operation]: handle })
  }
  const fail = (service: string, operation: string, code: string, applies = (_input) => true) =>
    before(service, operation, (input) => {
      if (applies(input)) throw new AwsFault(code, 'refused')
    })
  return { ...played, call, before, fail, ok, refused, names, daysLeft }
}

/** The same with a cluster. */
export async function running(options = ONE, name = 'shop') {
  const played = await start()
  await played.ok(`up ${name} ${options}`)
  return played
}
