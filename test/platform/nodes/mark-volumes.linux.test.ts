import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from '@jest/globals'
import { markVolumesProgram } from '../../../src/platform/nodes/volume-marks.ts'
import { addVolume } from '../../phases/attachments.ts'
import { startFakeCloud } from '../../simulator/fake-cloud.ts'

const TAG = 'rke2-action:reclaim-policy'
const idOf = (letter: string) => `vol-0${letter.repeat(16)}`
const volume = (letter: string, policy: string) => ({
  spec: { csi: { volumeHandle: idOf(letter) }, persistentVolumeReclaimPolicy: policy },
})

test('a server notes the policies of its own cluster’s volumes in EC2, and clears them at its next start', async () => {
  const { world, endpoint, accessKeyId, secretAccessKey, stop } = await startFakeCloud()
  const clusters = { a: 'shop', b: 'shop', c: 'shop', d: 'shop', e: 'blog' }
  for (const [letter, cluster] of Object.entries(clusters))
    addVolume(
      world,
      idOf(letter),
      { 'rke2-action:cluster': cluster, 'ebs.csi.aws.com/cluster': 'true' },
      undefined,
      0,
    )
  const listed = [
    volume('a', 'Delete'),
    volume('b', 'Retain'),
    volume('c', 'Retain'),
    volume('c', 'Delete'),
    volume('e', 'Delete'),
  ]
  world.userKey.sessionToken = 'token'
  const keys = { AccessKeyId: accessKeyId, SecretAccessKey: secretAccessKey, Token: 'token' }
  // These stand in for the instance's metadata and for the API.
  const standIns = `sys.modules['lib.signing'].caller = lambda: ('${world.region}', None, ${JSON.stringify(keys)})
sys.modules['lib.pages'].each = lambda *_: ${JSON.stringify(listed)}
`
  const program = markVolumesProgram().replace(/^exec\(_compile/m, (start) => standIns + start)
  const policiesAfter = async (mode: string) => {
    await promisify(execFile)('python3', ['-ISc', program, mode, 'shop', TAG], {
      env: {
        PATH: process.env.PATH,
        AWS_ENDPOINT_URL: endpoint,
        OWN_DATA: '/nowhere',
        RKE2_DATA: '/nowhere',
      },
    })
    return Object.keys(clusters).map((letter) => world.tags.get(idOf(letter))[TAG])
  }
  try {
    expect(await policiesAfter('note')).toEqual(['Delete', 'Retain', 'Retain', 'unknown', undefined])
    expect(await policiesAfter('clear')).toEqual(['unknown', 'unknown', 'unknown', 'unknown', undefined])
  } finally {
    await stop()
  }
})
