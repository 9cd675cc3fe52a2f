import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { pullRequestWorkflow, sweepWorkflow } from '../../../src/features/setup/instructions.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { FILE, mainRole, pullRequestRole, root, setup } from './call-setup.ts'

test('without credentials or a region it writes one file, also twice, and the workflow uses variables', async () => {
  const text = await setup()
  expect(await setup()).toBe(text)
  expect(readdirSync('.')).toEqual([FILE])
  expect(text).toMatch(/role-to-assume: .*vars\.RKE2_PR_ROLE[\s\S]*aws_cloudformation_stack/)
  // So an update keeps the branch of the stack.
  expect(text).not.toContain('Branch')
  expect(await setup({ branch: 'master' })).toMatch(/'Branch=master'[\s\S]*Branch = "master"/)
})

test('with credentials, the workflow needs no variable', async () => {
  await fakeCluster()
  const text = await setup({ 'aws-region': 'eu-west-1' })
  expect(text).toContain(`role-to-assume: arn:aws:iam::123456789012:role/${pullRequestRole}\n`)
  expect(text).toMatch(new RegExp(`\n3\\. .*scheduled-teardown[^]*role/${mainRole}\n[^]*actions/sweep@v1`))
  expect(text).not.toContain('vars.')
})

test('it prints the scheduled teardown that is shipped', async () => {
  const shipped = readFileSync(new URL('../../../workflows/scheduled-teardown.yml', import.meta.url), 'utf8')
  expect(await setup()).toContain(shipped.slice(shipped.indexOf('name: scheduled-teardown')))
})

test('it says what stops the printed files from running', async () => {
  expect(await setup()).toMatch(/pinned to a commit, replace @v1/)
  expect(await setup()).toMatch(/another owner, write that name.*no release yet, replace v1 with a commit/)
  expect(await setup({ gitlab: 'gitlab.com' })).toContain('only from a public repository')
})

test('before the command, it says what the budget limits, and how to lift it', async () => {
  expect(await setup()).toMatch(
    /PullRequestHours=24[\s\S]*'PullRequestRegions=\*'[\s\S]*aws cloudformation deploy/,
  )
})

test('it prints the subjects that the roles trust', async () => {
  expect(await setup({ branch: 'master' })).toMatch(
    /case-sensitive.*\n\n {2}repo:acme\/shop:ref:refs\/heads\/master\n.*\n {2}repo:acme\/shop:pull_request\n/,
  )
  expect(await setup({ gitlab: 'gitlab.com' })).toContain(
    '  project_path:acme/shop:ref_type:branch:ref:main\n',
  )
})

test('a foreign file stays', async () => {
  writeFileSync(FILE, 'mine')
  expect(await setup()).toContain('already exists, and was not written by setup')
  expect(readFileSync(FILE, 'utf8')).toBe('mine')
})

test('a branch may be a ref, and what no token has is refused', async () => {
  for (const branch of ['refs/heads/release/1', 'heads/release/1'])
    expect(await setup({ branch })).toContain("'Branch=release/1'")
  for (const branch of [
    'refs/tags/v1',
    'refs/pull/1/merge',
    'origin/main',
    'HEAD',
    'environment:prod',
    'main/',
  ])
    expect(await setup({ branch })).toContain('no tag, environment or remote')
  for (const repository of ['gitlab.com/acme/shop', 'acme/shop/-/tree/main'])
    expect(await setup({ repository, gitlab: 'gitlab.com' })).toContain('Leave out the host name')
})

test('wildcards and addresses are refused, all at once', async () => {
  expect(await setup({ repository: 'acme/*', branch: '*', 'backup-bucket': '*' })).toMatch(
    /repository: .*\n.*branch: .*\n.*backup-bucket: /,
  )
  expect(await setup({ repository: 'github.com/acme/shop' })).toContain('Leave out the host name')
  expect(readdirSync('.')).toEqual([])
})

test('the pipeline for GitLab has only inputs of the component', () => {
  const { spec } = parse(readFileSync(join(root, 'templates/rke2-action.yml'), 'utf8').split('\n---\n')[0])
  const deployment = { path: 'acme/shop', gitlab: 'gitlab.com', file: FILE }
  const { include } = parse(`${pullRequestWorkflow(deployment).text}\n${sweepWorkflow(deployment).text}`)
  for (const at of [0, 1])
    expect(Object.keys(spec.inputs)).toEqual(expect.arrayContaining(Object.keys(include[at].inputs)))
})

test('the workflow for pull requests replaces no workflow to copy, and has the name of its file', () => {
  const { path, text } = pullRequestWorkflow({ path: 'acme/shop', file: FILE })
  expect(readdirSync(join(root, 'workflows'))).not.toContain(basename(path))
  expect(parse(text).name).toBe(basename(path, '.yml'))
})
