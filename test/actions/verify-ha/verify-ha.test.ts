import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { verifyHa } from '../../../src/actions/verify-ha/definition.ts'
import { runVerifyHa } from '../../../src/actions/verify-ha/operation.ts'
import { tagKeys } from '../../../src/decisions/state/tags.ts'
import { ensureSecurityGroup } from '../../../src/platform/aws/security-groups.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

let tempDirectory = ''
beforeEach(async () => {
  tempDirectory = await mkdtemp(join(tmpdir(), 'verify-ha-'))
})
afterEach(() => rm(tempDirectory, { recursive: true }))

test('without such a cluster the error names it, and the next steps get a verdict', async () => {
  await fakeCluster()
  const { io, outputs } = stepIo()
  const inputs = parseInputs(verifyHa.inputs, { 'cluster-name': 'pr-24' })
  await expect(runVerifyHa(inputs, { ...io, tempDirectory })).rejects.toFailWith(
    'cluster-missing',
    'pr-24',
    'eu-west-1',
    'no clusters',
    'aws-region',
  )
  expect(outputs).toMatchObject({ verdict: 'fail', 'report-path': join(tempDirectory, 'ha-report.json') })
})

test('a cluster whose machines have expired is not called missing', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  await ensureSecurityGroup(context.aws.ec2, {
    name: 'pr-42-nodes',
    description: 'nodes',
    vpcId: world.network.vpcs.keys().next().value ?? '',
    tags: { [tagKeys.cluster]: 'pr-42' },
  })
  const inputs = parseInputs(verifyHa.inputs, { 'cluster-name': 'pr-42' })
  await expect(runVerifyHa(inputs, { ...stepIo().io, tempDirectory })).rejects.toFailWith(
    'cluster-missing',
    'pr-42',
    'eu-west-1',
    'expired',
  )
})
