import { readFileSync } from 'node:fs'
import { expect } from '@jest/globals'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import { policySchema } from '../../local-cloud/src/simulated-aws/world/policy.ts'
import { type Play, play, playAfter } from '../simulator/play.ts'

export const ONE = '--servers 1 --agents 1 --balancer none'
const DAY = 86_400_000

/** `ok` expects success. `refused` expects an error with that code, and unchanged machines. */
function withExpectations(played: Play) {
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

/** A play in an empty account. */
export const start = async (options = {}) => withExpectations(await play(options))

/** A play after these commands. They run once for all tests, and each test gets a copy of the account. */
export async function after(...lines: string[]) {
  const setUp = async (first: Play) => {
    for (const line of lines) await withExpectations(first).ok(line)
  }
  return withExpectations(await playAfter(lines.join('\n'), setUp))
}

/** A play with a cluster. Fake machines pass every check, so more checks would only take time. */
export const running = (options = ONE, name = 'shop') =>
  after(`up ${name} ${options}${/--(checks|profile)/.test(options) ? '' : ' --checks api'}`)

/** Lets every cluster expire while its machines run. */
export function expire({ world, time }: Play): void {
  const expiry = { 'rke2-action:expires-at': new Date(time.now()).toISOString() }
  for (const [id, tags] of world.tags)
    if (tags['rke2-action:expires-at']) world.tags.set(id, { ...tags, ...expiry })
}

/** Gives the user only these files of policies/, for the cluster `shop`. @param without actions to leave out */
export function usePolicies({ world }: Play, names: string[], without: string[] = []): void {
  const Statement = names
    .flatMap(
      (name) =>
        JSON.parse(readFileSync(`policies/${name}.json`, 'utf8').replaceAll('CLUSTER', 'shop')).Statement,
    )
    .map((one) => ({ ...one, Action: one.Action.filter((action) => !without.includes(action)) }))
    .filter(({ Action }) => Action.length)
  Object.assign(world, { userPolicy: policySchema.parse(JSON.stringify({ Statement })) })
}
