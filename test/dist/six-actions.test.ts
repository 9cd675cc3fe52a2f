import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, expect, test } from '@jest/globals'
import { dist } from '../e2e/cloud.ts'
import { startFakeJob } from '../e2e/fake-job.ts'
import { startFakeCloud } from '../simulator/fake-cloud.ts'
import { machinesOf } from '../simulator/observe.ts'
import { SIX } from '../simulator/process/run-job.ts'

// The committed bundles, started as GitHub's runner starts them. They reach the simulated AWS over HTTP, and its machines are fake.

let close = async () => {}
afterEach(() => close())

const bundles = mkdtempSync(join(tmpdir(), 'rke2-action-dist-'))
afterAll(() => rmSync(bundles, { recursive: true }))

const findS3Chunks = () =>
  readdirSync(dist).filter(
    (file) => file.endsWith('.js') && readFileSync(join(dist, file)).includes('com.amazonaws.s3'),
  )

test('the six actions create and verify a cluster without loading S3’s client, and teardown leaves nothing', async () => {
  const s3Chunks = findS3Chunks()
  expect(s3Chunks).toHaveLength(1)
  cpSync(dist, bundles, { recursive: true })
  rmSync(join(bundles, s3Chunks[0]))
  const cloud = await startFakeCloud()
  // These processes have no network namespace, so an unreachable proxy keeps their requests on this machine.
  const offline = {
    HTTP_PROXY: 'http://127.0.0.1:9',
    HTTPS_PROXY: 'http://127.0.0.1:9',
    NO_PROXY: '127.0.0.1',
  }
  const job = startFakeJob(cloud, { ...offline, GITHUB_RUN_ID: '1', GITHUB_REPOSITORY: 'acme/shop' }, bundles)
  job.env['HOME'] = job.directory
  close = () => job.end().finally(cloud.stop)
  const uses = async (action: string, inputs = {}) => {
    const { exitCode, log, outputs } = await job.uses(action, { 'cluster-name': 'shop', ...inputs })
    expect(exitCode && `${action} failed:\n${log}`).toBe(0)
    return outputs
  }

  const { checks: _, ...sources } = cloud.inputs
  const config = '{api-access: none}'
  await uses('provision-nodes', { ...sources, ttl: '4h', servers: '3', agents: '1', config })
  for (const action of SIX.slice(1, -1)) await uses(action)
  expect(await uses('verify-ha')).toMatchObject({ verdict: 'pass' })
  expect(machinesOf(cloud).map(({ isReady }) => isReady)).toEqual([true, true, true, true])
  expect(await job.run(process.execPath, join(dist, 'cli/index.js'), 'list')).toContain('shop')

  // A teardown looks for the cluster's bucket.
  cpSync(join(dist, s3Chunks[0]), join(bundles, s3Chunks[0]))
  await uses('teardown')
  expect((await job.post('success')).filter(({ exitCode }) => exitCode)).toEqual([])
  expect([await cloud.listResources(), cloud.errors]).toEqual([[], []])
})
