import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { withLiveCluster } from '../../../bench/live-cluster.ts'
import { dockerFiles, imageOf, writeArchive } from '../../features/container-images/make-archive.ts'
import { dist } from '../cloud.ts'

const home = mkdtempSync(join(tmpdir(), 'images-'))
afterAll(() => rmSync(home, { recursive: true }))

const architecture = process.arch === 'x64' ? 'amd64' : process.arch
const archive = (tag: string) =>
  writeArchive(
    join(home, `${tag}.tar`),
    dockerFiles({ [`localhost/shop:${tag}`]: imageOf([tag], architecture) }),
  )

test('a role without S3 loads through the tunnel, and is told that a later node lacks the image', async () => {
  const flags = ['--iam-policy', 'policies/deploy.json']
  await withLiveCluster(
    { dist, flags, inputs: { servers: 1, agents: 0, balancer: 'none' } },
    async (cluster) => {
      const { lines } = await cluster.run('load-images', { images: archive('pr') })
      expect(lines.join('\n')).toMatch(
        /go through the tunnel.*AccessDenied[\s\S]*to 1 node, which takes up to 1 minute[\s\S]*is on 1 node/,
      )
      await cluster.kubectl('run shop --image shop:pr')
      await cluster.kubectl('wait pod/shop --for condition=Ready --timeout=60s')
      const grown = await cluster.run('scale', { agents: 1 })
      expect(grown.lines.join('\n')).toMatch(/is not on bench-agent-1.*the cluster has no archive/)
    },
  )
}, 400_000)
