import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { pullRequestWorkflow } from '../../src/features/setup/instructions.ts'
import { SHOP } from '../security/stack.ts'
import { pullRequest } from './pull-request.ts'
import { writeWorkflow } from './repositories.ts'
import { ROLES } from './roles.ts'
import { type Stubbed, startStubbed } from './stubbed.ts'
import { textOf } from './workflow-files.ts'

let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
  // As the comment at its top says.
  const onAws = textOf('workflows/test-pull-request.yml')
    .replaceAll('#aws ', '')
    .replace(/^ +cloud: local\n/m, '')
  writeWorkflow(stubbed.caller, 'on-aws', onAws)
  const programs = ['docker', 'helm', 'npm'].map((name) => `${name}() { echo "ran ${name} $1"; }\n`)
  writeFileSync(join(stubbed.caller, 'programs.sh'), programs.join(''))
})
afterAll(() => stubbed.close())

const run = (workflow: string, author: Parameters<typeof pullRequest>[0], vars = {}) =>
  stubbed.run({
    workflow,
    event: 'pull_request',
    payload: pullRequest(author),
    vars,
    env: { BASH_ENV: join(stubbed.caller, 'programs.sh') },
  })

test('a fork’s pull request is built, installed and tested without an account', async () => {
  const { calls, exitCode, log } = await run('test-pull-request', { repository: 'stranger/caller' })
  expect({ calls, exitCode }).toMatchObject({
    calls: [{ action: 'cluster', inputs: { cloud: 'local', images: 'shop:pr' }, credentials: false }],
    exitCode: 0,
  })
  expect(log).toMatch(/ran docker build[\s\S]*ran helm install[\s\S]*ran npm test/)
  // Either would keep the cluster after the job, on AWS.
  expect(Object.keys(calls[0].inputs).filter((name) => ['cluster-name', 'teardown'].includes(name))).toEqual(
    [],
  )
})

test.each([
  [{ repository: 'octo/caller' }, [[undefined, true]]],
  [{ repository: 'octo/caller', login: 'dependabot[bot]' }, []],
  [{ repository: 'stranger/caller' }, []],
])(
  'the variant for AWS uses the role for pull requests, for trusted authors only: %j',
  async (author, made) => {
    const vars = { RKE2_PR_ROLE: ROLES.RKE2_PR_ROLE, AWS_REGION: 'eu-west-1' }
    const { calls, exitCode } = await run('on-aws', author, vars)
    expect([exitCode, calls.map(({ inputs, credentials }) => [inputs['cloud'], credentials])]).toEqual([
      0,
      made,
    ])
  },
)

test('with its comments as steps, the workflow of setup is test-pull-request.yml for AWS', () => {
  const ours = textOf('workflows/test-pull-request.yml')
  const forAws = ours
    .replace(/^ +- name: Free disk space.*\n.*\n.*\n/m, '')
    .replace(/^( +)#aws /gm, '$1')
    .replace(/^ +cloud: local\n/m, '')
  expect(parse(pullRequestWorkflow({ ...SHOP, file: '' }).text.replace(/^( +)# /gm, '$1'))).toEqual({
    ...parse(forAws),
    name: 'test-on-aws',
  })
})
