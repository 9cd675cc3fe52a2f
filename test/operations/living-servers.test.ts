import { expect, test } from '@jest/globals'
import { running } from './running.ts'

test('after recover, scale and upgrade no server asks a former one, and agents are asked before they restart', async () => {
  const { ok, lose, account } = await running('--servers 3 --agents 1')
  const deadAddresses = () => {
    const machines = Object.values(account.fleet.machines)
    const servers = machines.filter(({ disk }) => disk.unit === 'server')
    return servers.flatMap(({ disk }) =>
      disk.through && !servers.some(({ address }) => address === disk.through) ? [disk.through] : [],
    )
  }
  await lose('shop-server-1', 'shop-server-2')
  await ok('recover shop --confirm shop')

  const scaled = await ok('scale shop --servers 1')
  const [last] = Object.values(account.fleet.machines).filter(({ disk }) => disk.unit === 'server')
  const asked = scaled.scripts.filter(({ name }) => name === 'redirect-agent')
  expect(asked.at(-1)?.settings).toMatchObject({ SERVERS: last?.address })
  expect(scaled.calls.lastIndexOf('SendCommand redirect-agent')).toBeLessThan(
    scaled.calls.lastIndexOf('TerminateInstances'),
  )
  expect(deadAddresses()).toEqual([])

  // The server would ask one that is gone.
  Object.assign(last?.disk ?? {}, { through: '172.31.99.9' })
  const { calls } = await ok('upgrade shop --restart')
  expect(deadAddresses()).toEqual([])
  expect(calls.slice(0, calls.indexOf('SendCommand download-rke2'))).toContain('SendCommand redirect-agent')
})
