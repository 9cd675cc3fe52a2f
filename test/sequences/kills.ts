import { isDeepStrictEqual } from 'node:util'
import { observe } from '../simulator/observe.ts'
import { type Play, play } from '../simulator/play.ts'

const CHECKS = '--checks zones,connectivity'
const CREATE = `uses cluster shop --servers 3 --agents 3 ${CHECKS}`
const UP = `up shop --servers 1 --agents 1 --ttl 2h ${CHECKS}`
const SAVE = 'save shop --as base'
const COPY = `up copy --from base ${CHECKS}`

/** What exists first, the line that is interrupted, and the ways to go on, which take turns. A number is hours that pass. */
export const SERIES = {
  up: { first: [], line: CREATE, next: [[CREATE, 'uses teardown shop']] },
  cancel: { first: [], line: CREATE, next: [['uses teardown shop']], signal: 'SIGINT' },
  load: {
    first: [UP],
    line: 'load shop ./first.tar',
    next: [['down shop'], [3, 'sweep']],
    leavesNothing: true,
  },
  save: { first: [UP], line: SAVE, next: [[SAVE], [`up shop ${CHECKS}`]] },
  delete: {
    first: [UP],
    line: `${SAVE} --then delete`,
    next: [[`${SAVE} --then delete`]],
    leavesNothing: true,
  },
  copy: { first: [UP, SAVE], line: COPY, next: [[COPY, 'down copy'], ['down copy']] },
}

/** All but saves: whether each machine works, and the resources with their tags, except the one that a second `up` changes. */
function stateOf({ account }: Play) {
  const { resources, machines } = observe(account)
  return [
    ...resources.flatMap(({ id, tags, saved }) =>
      saved ? [] : { id, tags: { ...tags, 'rke2-action:started-by': '' } },
    ),
    ...machines.map(({ name, isReady }) => ({ name, isReady })),
  ]
}

/** A save of two machines has two images, two snapshots and three parameters. */
function halfSaves({ account }: Play): string[] {
  const ids = observe(account).resources.flatMap(({ saved }) => saved ?? [])
  return ids.filter((id) => ids.filter((one) => one === id).length !== 7)
}

/** Interrupts a run when AWS has carried out its nth call, reads included, and goes on. The account must end as it began, or empty. */
export async function interruptAt(name: keyof typeof SERIES, call: number, turn: number) {
  const { first, line, next, signal = 'SIGKILL', leavesNothing } = SERIES[name]
  const user = await play()
  const faults: string[] = []
  async function runAll(steps: readonly (string | number)[]): Promise<void> {
    for (const step of steps) {
      const result = await (typeof step === 'number' ? user.wait(`${step}h`) : user.run(step))
      if (result && result.exitCode !== 0) faults.push(result.text.slice(-1500))
    }
  }
  await runAll(first)
  const expected = leavesNothing ? [] : stateOf(user)
  let count = 0
  const { interruptedAt } = await user.run(line, {
    signal,
    at: Object.assign(/./, { test: () => ++count === call }),
  })
  const untagged = observe(user.account).resources.filter(
    ({ id, cluster, saved }) => !(cluster || saved || id === 'acme'),
  )
  if (untagged.length) faults.push(`untagged: ${untagged.map(({ id }) => id)}`)
  // Another job has to wait until the lease expires. A command takes over its own at once.
  if (line.startsWith('uses')) await user.wait('6m')
  if (interruptedAt) await runAll(next[turn % next.length])
  if (name === 'delete' && !user.world.images.size) faults.push('no save is left')
  const found = stateOf(user)
  const lacking = (all: object[], others: object[]) =>
    all.filter((one) => !others.some((other) => isDeepStrictEqual(one, other)))
  const changed = [...lacking(expected, found), ...lacking(found, expected), ...halfSaves(user)]
  if (interruptedAt && changed.length) faults.push(`changed: ${JSON.stringify(changed)}`)
  user.close()
  return { interruptedAt, faults }
}
