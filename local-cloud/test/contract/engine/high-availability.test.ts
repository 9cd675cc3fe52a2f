import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { eventually } from '../eventually.ts'
import { step } from '../step.ts'
import { startCluster } from './cluster.ts'

let cluster: Awaited<ReturnType<typeof startCluster>>
beforeAll(async () => {
  cluster = await startCluster({ members: 3, engines: 3 })
})
afterAll(() => cluster.stop())

const LEASES = ['kube-controller-manager', 'kube-scheduler', 'rke2-cloud-controller-manager']
const holders = async (at: number) => {
  const path =
    'jsonpath={range .items[*]}{.metadata.name}={.spec.holderIdentity} {.spec.renewTime}{"\\n"}{end}'
  const { stdout } = await cluster.tryKubectl(['get', 'leases', '-n', 'kube-system', '-o', path], { at })
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => line.split('='))
  return new Map(lines.map(([name = '', held = '']) => [name, held]))
}
const serverOf = (held: string | undefined) => Number(/^n(\d)_/.exec(held ?? '')?.[1] ?? 0)

test('three servers share their work, and survive the loss of one', async () => {
  await step('each server has an identity lease, and each component one leader', async () => {
    await eventually(async () => {
      const names = [...(await holders(1)).keys()]
      return (
        (names.filter((name) => name.startsWith('apiserver-')).length === 3 &&
          LEASES.every((name) => names.includes(name))) ||
        names.join()
      )
    })
    const before = await holders(2)
    await eventually(async () => {
      const after = await holders(0)
      return (
        LEASES.every(
          (name) =>
            after.get(name) !== before.get(name) && serverOf(after.get(name)) === serverOf(before.get(name)),
        ) || 'not renewed'
      )
    })
  })

  await step('all servers immediately read what one has written', async () => {
    for (let round = 0; round < 10; round++) {
      const input = JSON.stringify({
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: `seen-${round}` },
      })
      await cluster.tryKubectl(['create', '-f', '-'], { at: round % 3, input })
      const { code } = await cluster.tryKubectl(['get', 'cm', `seen-${round}`], { at: (round + 1) % 3 })
      expect(code).toBe(0)
    }
  })

  await step('another server takes over from a dead leader', async () => {
    const leader = serverOf((await holders(0)).get('kube-controller-manager'))
    const other = leader % 3
    cluster.engineProcesses[leader - 1]?.kill('SIGKILL')
    await eventually(async () => {
      const now = await holders(other)
      return LEASES.every((name) => serverOf(now.get(name)) !== leader) || JSON.stringify([...now])
    })
    const input = JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'after' } })
    await cluster.tryKubectl(['create', '-f', '-'], { at: other, input })
    await eventually(
      async () =>
        (await cluster.tryKubectl(['get', 'sa', 'default', '-n', 'after'], { at: other })).code === 0 ||
        'no controller works',
    )
  })

  await step('the cluster survives the loss of one member, but not of two', async () => {
    const alive = cluster.engineProcesses.findIndex(({ signalCode }) => signalCode === null)
    const [first = 0, second = 0] = [0, 1, 2].filter((member) => member !== alive)
    const readyz = () => cluster.tryKubectl(['get', '--raw', '/readyz'], { at: alive })
    cluster.etcds[first]?.kill('SIGKILL')
    await eventually(async () => (await readyz()).stdout === 'ok' || 'not ready with two of three')
    cluster.etcds[second]?.kill('SIGKILL')
    await eventually(async () => {
      const { stderr } = await readyz()
      return stderr.includes('[-]etcd failed: reason withheld') || stderr || 'still ok'
    })
    expect((await cluster.tryKubectl(['get', 'nodes', '--request-timeout=3s'], { at: alive })).code).toBe(1)
    cluster.etcds.push(cluster.startMember(second))
    await eventually(async () => (await readyz()).stdout === 'ok' || 'not back')
  })
})
