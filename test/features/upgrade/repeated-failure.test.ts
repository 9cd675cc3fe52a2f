import { expect, test } from '@jest/globals'
import { running } from '../../operations/running.ts'

/** An upgrade in which a chart fails at each of `attempts` looks after the restart, and then succeeds. */
async function upgradeWith(reason: string, attempts: number) {
  const { account, run } = await running(
    '--servers 1 --agents 0 --balancer none --rke2-version v1.35.4+rke2r1',
  )
  const name = 'helm-install-rke2-traefik'
  let runs = 0
  account.amend('await-settled', () => {
    if (!account.sent.some((script) => script.name === 'upgrade-rke2') || runs === attempts) return false
    return { missing: `${name} has not finished`, crashes: [{ name, id: name, runs: ++runs, reason }] }
  })
  return { result: await run('upgrade shop --rke2-version v1.36.6+rke2r1'), runs }
}

test('a chart that keeps rejecting its values ends the upgrade at its third failure', async () => {
  const { result, runs } = await upgradeWith('Error: UPGRADE FAILED: unknown key providers', 100)
  expect(result).toFailWith('component-crashes', 'unknown key providers')
  expect(runs).toBe(3)
})

test('a chart that waits for its CRDs may fail more often', async () => {
  const { result, runs } = await upgradeWith('Error: Required CRDs are missing', 6)
  expect(result.exitCode).toBe(0)
  expect(runs).toBe(6)
})

/** An upgrade in which `script` answers with `trouble` after the restart, until that returns false. */
async function upgradeWhile(script: string, trouble: (looks: number, seconds: number) => object | false) {
  const { account, run } = await running(
    '--servers 1 --agents 0 --balancer none --rke2-version v1.35.4+rke2r1',
  )
  let first: number | undefined
  const seen = { looks: 0, seconds: 0 }
  account.amend(script, ({ now }) => {
    if (!account.sent.some(({ name }) => name === 'upgrade-rke2')) return false
    first ??= now
    seen.seconds = (now - first) / 1000
    const found = trouble(++seen.looks, seen.seconds)
    return found && { missing: 'a pod is not ready', ...found }
  })
  return { result: await run('upgrade shop --rke2-version v1.36.6+rke2r1'), ...seen }
}

const PARTS = [
  ['cilium', 'await-settled'],
  ['kube-scheduler', 'await-restarted'],
]

test.each(PARTS)('%s ends the upgrade at its third equal crash', async (name, script) => {
  const { result, looks } = await upgradeWhile(script, (runs) => ({
    crashes: [{ name, id: name, runs, reason: 'unknown flag: --old' }],
  }))
  expect(result).toFailWith('component-crashes', `${name} has crashed 3 times`)
  expect(looks).toBe(3)
})

const unpulled = (pod: string) => ({ unpulled: [{ pod, image: 'mirror/image:v2', why: 'not found' }] })

test.each(PARTS)('an image of %s that can’t be pulled ends the upgrade early', async (name, script) => {
  const { result, seconds } = await upgradeWhile(script, () => unpulled(name))
  expect(result).toFailWith('image-not-pulled', name, 'mirror/image:v2', 'not found')
  expect(Math.round(seconds / 60)).toBe(6)
})

test('a rollout goes on if the pull of each pod succeeds after the kubelet’s longest pause', async () => {
  const { result } = await upgradeWhile(
    'await-settled',
    (_, seconds) => seconds < 900 && unpulled(`cilium-${Math.floor(seconds / 300)}`),
  )
  expect(result.exitCode).toBe(0)
})
