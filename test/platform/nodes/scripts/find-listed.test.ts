import { expect, test } from '@jest/globals'
import { findListed } from '../../../../src/platform/nodes/find-listed.ts'
import { createServingMachine } from './serving-machine.ts'

const FAKES = {
  serve: `file=$FAKE/$(basename "\${1%%\\?*}"); if [ -e "$file" ]; then echo "200 $(<"$file")"; else echo '500 {}'; fi`,
}

const served = (hostname: string) => ({
  status: { loadBalancer: { ingress: [{ hostname }, { ip: '10.0.0.1' }] } },
})

function listedBy(lists: Record<string, object[]>, resources: { id: string; dnsName?: string }[]) {
  const machine = createServingMachine([6443], FAKES)
  for (const [name, items] of Object.entries(lists)) machine.writeState(name, JSON.stringify({ items }))
  const run = async (script, [node]) => {
    const { code, answer, stdout } = machine.run(script)
    return [
      code
        ? { node, ok: false, exitCode: code, reason: 'failed', output: stdout }
        : { node, ok: true, answer },
    ]
  }
  const options = { deadline: Number.POSITIVE_INFINITY, signal: new AbortController().signal }
  return findListed({ run }, { name: 'a', instanceId: 'i-1' }, resources, options)
}

test('names the volumes and load balancers that the cluster lists, and no others', async () => {
  const lists = {
    persistentvolumes: [
      { spec: { csi: { driver: 'ebs.csi.aws.com', volumeHandle: 'vol-1' } } },
      { spec: { awsElasticBlockStore: { volumeID: 'aws://eu-west-1a/vol-2' } } },
      { spec: { hostPath: { path: '/vol-3' } } },
    ],
    services: [served('web-1.elb.amazonaws.com'), { status: { loadBalancer: {} } }],
    ingresses: [served('Shop-1.elb.amazonaws.com')],
  }
  const others = Array.from({ length: 250 }, (_, at) => ({ id: `vol-${at + 3}` }))
  const balancers = ['web', 'Shop', 'theirs'].map((id) => ({ id, dnsName: `${id}-1.elb.amazonaws.com` }))
  const { listed } = await listedBy(lists, [{ id: 'vol-1' }, ...others, { id: 'vol-2' }, ...balancers])
  expect(listed).toEqual(['vol-1', 'vol-2', 'web', 'Shop'])
})

test('tells the EBS volumes that are retained from those that a deletion erases', async () => {
  const volume = (persistentVolumeReclaimPolicy: string, source: object) => ({
    spec: { persistentVolumeReclaimPolicy, ...source },
  })
  const persistentvolumes = [
    volume('Delete', { csi: { volumeHandle: 'vol-1' } }),
    volume('Retain', { csi: { volumeHandle: 'vol-2' } }),
    volume('Retain', { hostPath: { path: '/data' } }),
  ]
  const lists = { persistentvolumes, services: [], ingresses: [] }
  expect((await listedBy(lists, [{ id: 'vol-1' }, { id: 'vol-2' }])).retained).toEqual(['vol-2'])
  expect((await listedBy(lists, [])).erased).toBe(2)
})

test('an API that fails is no answer', async () => {
  await expect(listedBy({}, [{ id: 'vol-1' }])).rejects.toThrow(/^a: /)
})
