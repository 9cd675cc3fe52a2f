import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

const open = (name: string) => start({ from: `61b2924f-${name}` })

test('a cluster without expose-cidrs keeps its port open to allowed-cidrs', async () => {
  const { ok, world, machines } = await open('ec2')
  const rules = () => [...world.securityGroups.values()].flatMap((group) => group.rules)
  const [rulesBefore, ids] = [structuredClone(rules()), machines().map(({ instanceId }) => instanceId)]
  expect(rulesBefore).toContainEqual(
    expect.objectContaining({ fromPort: 443, peer: { cidr: '203.0.113.0/24' } }),
  )
  for (const _ of ['migrates', 'reads what it has stored']) await ok('up shop --checks api')
  expect(rules()).toEqual(rulesBefore)
  expect(machines().map(({ instanceId }) => instanceId)).toEqual(ids)
})

test('a backup is restored with its settings and its schedule', async () => {
  const { ok, machines } = await open('backup')
  await ok('up shop --restore-from s3://acme/shop --isolate=false --checks api')
  const server = machines().find(({ role }) => role === 'server')
  expect(server.config['kubelet-arg']).toContain('max-pods=200')
  expect(server.backup).toMatchObject({ bucket: 'acme', everySeconds: 21_600 })
})
