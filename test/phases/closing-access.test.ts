import { describe, expect, test } from '@jest/globals'
import { ONE, running, start, usePolicies } from '../operations/running.ts'
import type { Play } from '../simulator/play.ts'

const PUBLIC =
  '--servers 1 --agents 0 --load-balancer internet-facing --allowed-cidrs 0.0.0.0/0 --expose 80,443'
const OFFICE = '203.0.113.0/24'
const AGAIN = 'shop --checks api'

const findGroup = ({ world }: Play, name: string) =>
  [...world.securityGroups.values()].find((group) => group.name === name)

/** The ranges outside the VPC that may reach a port. */
const openTo = (played: Play, port: number, group = 'shop-balancer') =>
  findGroup(played, group)
    ?.rules.filter(({ direction, fromPort }) => direction === 'ingress' && fromPort === port)
    .flatMap(({ peer }) => ('cidr' in peer && !peer.cidr.startsWith('172.') ? peer.cidr : []))

const nodePorts = (played: Play) => findGroup(played, 'shop-nodes')?.rules.map(({ fromPort }) => fromPort)

const from = (address: string) => `--address-url https://ip.example/address/${address}`

describe('a narrower setting', () => {
  test.each([6443, 9345, 80])('closes port %i to a range that left allowed-cidrs', async (port) => {
    const played = await running(PUBLIC)
    await played.ok(`up ${AGAIN} --allowed-cidrs ${OFFICE}`)
    expect(openTo(played, port)).toEqual([OFFICE])
  })

  test('of expose-cidrs closes the exposed ports, and not the API', async () => {
    const played = await running(PUBLIC)
    await played.ok(`up ${AGAIN} --expose 80,443 --expose-cidrs ${OFFICE}`)
    expect(openTo(played, 443)).toEqual([OFFICE])
    expect(openTo(played, 6443)).toEqual(['0.0.0.0/0'])
  })

  test('of expose closes the port, and deletes its listener and target group', async () => {
    const played = await running(PUBLIC)
    usePolicies(played, ['deploy', 'restrict'])
    await played.ok(`up ${AGAIN} --expose 443`)
    expect(openTo(played, 80)).toEqual([])
    expect(nodePorts(played)).not.toContain(80)
    expect([...played.world.targetGroups.values()].map(({ port }) => port).toSorted((a, b) => a - b)).toEqual(
      [443, 6443, 9345],
    )
  })

  test('closes the servers’ API without a load balancer, and ports between nodes', async () => {
    const played = await running(
      '--servers 1 --agents 0 --balancer none --allowed-cidrs 0.0.0.0/0 --ports-between-nodes 9100,10250',
    )
    await played.ok(`up ${AGAIN} --allowed-cidrs none --ports-between-nodes none`)
    expect(openTo(played, 6443, 'shop-nodes')).toEqual([])
    expect(nodePorts(played)).not.toContain(9100)
    expect(nodePorts(played)).toContain(10250)
  })

  test('keeps a rule that somebody else added', async () => {
    const played = await running(PUBLIC)
    const rule = { IpProtocol: 'tcp', FromPort: 6443, ToPort: 6443, CidrIp: '198.51.100.0/24' }
    const GroupId = findGroup(played, 'shop-balancer')?.id
    await played.call('ec2', 'AuthorizeSecurityGroupIngress', { GroupId, ...rule })
    await played.ok(`up ${AGAIN} --allowed-cidrs ${OFFICE}`)
    expect(openTo(played, 6443)).toEqual(['198.51.100.0/24', OFFICE])
  })

  test('fails if the role may not close, and works once it may', async () => {
    const played = await running(PUBLIC)
    const allow = played.fail('ec2', 'RevokeSecurityGroupIngress', 'UnauthorizedOperation')
    await played.refused(`up ${AGAIN} --allowed-cidrs ${OFFICE}`, 'aws-refused')
    allow()
    await played.ok(`up ${AGAIN} --allowed-cidrs ${OFFICE}`)
    expect(openTo(played, 6443)).toEqual([OFFICE])
  })

  test('is refused if a running cluster can’t get it', async () => {
    const { refused } = await running(PUBLIC)
    await refused(
      `up ${AGAIN} --load-balancer internal`,
      'settings-invalid',
      'load-balancer',
      'internet-facing → internal',
    )
  })
})

test('a run that sets nothing closes nothing', async () => {
  const { ok } = await running(PUBLIC)
  const { calls } = await ok(`up ${AGAIN}`)
  expect(calls.filter((call) => /Revoke|DeleteListener/.test(call))).toEqual([])
})

describe('the address of runner', () => {
  const ADDRESS = '192.0.2.7'
  const RANGE = `${ADDRESS}/32`

  test('is open during a job, and closed after it', async () => {
    const played = await running(PUBLIC)
    let during: unknown
    const look = async () => {
      during = openTo(played, 6443)
    }
    const line = `uses cluster ${AGAIN} --allowed-cidrs runner ${from(ADDRESS)}`
    await played.run(line, { at: 'next step', signal: look })
    expect(during).toEqual([RANGE])
    expect(openTo(played, 6443)).toEqual([])
    expect(openTo(played, 80)).toEqual([])
  })

  test('stays open if the setting also lists it', async () => {
    const played = await running(PUBLIC)
    await played.ok(`uses cluster ${AGAIN} --allowed-cidrs runner,${RANGE} ${from(ADDRESS)}`)
    expect(openTo(played, 6443)).toEqual([RANGE])
  })

  test('fails the job if it can’t be closed, and the next job closes it', async () => {
    const played = await running(PUBLIC)
    await played.ok(`up ${AGAIN} --allowed-cidrs ${OFFICE}`)
    const allow = played.fail('ec2', 'RevokeSecurityGroupIngress', 'UnauthorizedOperation')
    const job = `uses cluster ${AGAIN} --allowed-cidrs runner,${OFFICE}`
    expect(await played.run(`${job} ${from(ADDRESS)}`)).toFailWith('runner-address-open')
    allow()
    await played.ok(`${job} ${from('192.0.2.8')}`)
    expect(openTo(played, 6443)).toEqual([OFFICE])
  })

  test('stays open for a person, through other jobs, until that person moves', async () => {
    const played = await running(PUBLIC)
    await played.ok(`up ${AGAIN} --allowed-cidrs runner ${from(ADDRESS)}`)
    await played.ok(`uses cluster ${AGAIN}`)
    expect(openTo(played, 6443)).toEqual([RANGE])
    await played.ok(`up ${AGAIN} --allowed-cidrs runner ${from('192.0.2.8')}`)
    expect(openTo(played, 6443)).toEqual(['192.0.2.8/32'])
  })

  test('is closed after the command of a person who did not ask for it', async () => {
    const played = await running(PUBLIC)
    await played.ok(`uses cluster ${AGAIN} --allowed-cidrs runner ${from(ADDRESS)}`)
    await played.ok(`up ${AGAIN}`)
    expect(openTo(played, 6443)).toEqual([])
  })
})

test('removing one of security-group-ids fails in provision-nodes until no machine has it', async () => {
  const played = await start()
  const [VpcId] = played.world.network.vpcs.keys()
  const [{ GroupId }] = await played.call('ec2', 'CreateSecurityGroup', {
    GroupName: 'ssh',
    Description: 'ssh',
    VpcId,
  })
  await played.ok(`up ${AGAIN} ${ONE} --ttl 4h --security-group-ids ${GroupId}`)
  await played.refused(
    'uses provision-nodes shop --security-group-ids none',
    'security-group-attached',
    'modify-instance-attribute',
  )
  const Groups = [findGroup(played, 'shop-nodes')?.id]
  for (const { instanceId: InstanceId } of played.machines())
    await played.call('ec2', 'ModifyInstanceAttribute', { InstanceId, Groups })
  await played.ok(`up ${AGAIN} --security-group-ids none`)
})

test('a bucket that leaves rke2-config leaves the servers’ role with the upgrade that applies it', async () => {
  const { ok, world } = await running(
    `${ONE} --rke2-server-config '{etcd-s3: true, etcd-s3-bucket: acme, etcd-s3-region: eu-west-1}'`,
  )
  const rights = () =>
    JSON.stringify([...world.roles.values()], (_, value) => (value instanceof Map ? [...value] : value))
  expect(rights()).toContain('s3:::acme')
  await ok(`upgrade ${AGAIN} --rke2-server-config '{etcd-s3: false}'`)
  expect(rights()).not.toContain('s3:::acme')
})
