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
