import { expect, test } from '@jest/globals'
import { awaitOtherDrill, healKilledDrill } from '../../../src/features/drills/other-drill.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { processMark } from '../../../src/runtime/process-mark.ts'
import { aCluster, aNode } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'

const BY = 'https://github.example/acme/shop/actions/runs/7'
const BOOT = processMark().split('/').slice(0, 2).join('/')

/** A server that a drill has switched off. Its run renews its sign of life until it is killed or done, after so many seconds. */
function drilled({
  onBusy = 'fail',
  ...drill
}: {
  onBusy?: 'fail' | 'wait'
  killedAfter?: number
  doneAfter?: number
  process?: string
}) {
  const victim = aNode('server', 1, { state: 'stopped', underDrill: true })
  const { servers, agents } = aCluster(3, 3)
  const did: string[] = []
  const passed = () => (context.clock.now() - start) / 1000
  const isDone = () => passed() >= (drill.doneAfter ?? Number.POSITIVE_INFINITY)
  const context = aContext(
    (script, node) => {
      if (script.name === 'drill-writer-stop') did.push('stop')
      if (script.name !== 'drill-find' || node.name !== 'pr-42-server-2') return healthy(script, node)
      if (did.includes('stop') || isDone()) return healthy(script, node)
      const lived = Math.min(passed(), drill.killedAfter ?? Number.POSITIVE_INFINITY)
      return {
        run: '1',
        holder: { by: BY, process: drill.process ?? '' },
        stopped: false,
        until: Math.floor(lived / 13) * 13 + 40,
        now: Math.floor(passed()),
        end: true,
      }
    },
    {
      whenBusy: { onBusy, timeout: 1200 },
      nodes: async () =>
        did.includes('power') || isDone()
          ? { servers, agents }
          : { servers: [victim, ...servers.slice(1)], agents },
      restorePower: async () => {
        did.push('power')
      },
    },
  )
  const start = context.clock.now()
  return { context, did, passed }
}

test('a drill that another run goes on with is not ended: the error names that run', async () => {
  const { context, did, passed } = drilled({})
  await expect(healKilledDrill(context)).rejects.toFailWith('cluster-busy', `${BY} is running drills`)
  expect(did).toEqual([])
  expect(passed()).toBeLessThan(20)
})

test('with on-busy: wait, the drill of another run is waited for', async () => {
  const { context, did, passed } = drilled({ onBusy: 'wait', doneAfter: 300 })
  await healKilledDrill(context)
  expect(did).toEqual([])
  expect(passed()).toBeGreaterThanOrEqual(300)
})

test.each([
  ['its run is silent', { killedAfter: 5 }, 45],
  ['its process on this machine has ended', { process: `${BOOT}/1/0` }, 1],
])('a killed drill is ended: %s', async (_, drill, within) => {
  const { context, did, passed } = drilled(drill)
  await healKilledDrill(context)
  expect(did).toEqual(['stop', 'power'])
  expect(passed()).toBeLessThan(within)
})

test('the next drill of the same run starts at once', async () => {
  const warnings: string[] = []
  const holder = { by: BY, process: processMark() }
  const context = aContext(
    (script, node) =>
      script.name === 'drill-find'
        ? { run: '1', holder, stopped: true, until: 40, now: 1, end: true }
        : healthy(script, node),
    { log: { ...silentLog, warning: (message) => warnings.push(message) } },
  )
  await awaitOtherDrill(context)
  expect([context.scripts, warnings]).toEqual([['drill-find'], []])
})
