import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { parse } from 'yaml'
import {
  deployCommand,
  pullRequestWorkflow,
  sweepWorkflow,
} from '../../../src/decisions/setup/instructions.ts'
import { setupNames } from '../../../src/decisions/setup/repository.ts'
import { runSetup } from '../../../src/entry/cli/run-setup.ts'
import { provisionNodes } from '../../../src/phases/provision-nodes.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { createRole, deployStack, earlierTemplate } from '../../security/stack.ts'
import { recordedCluster } from '../../simulator/recorded-cluster.ts'

const EARLIER = earlierTemplate()
const { stack, mainRole, pullRequestRole } = setupNames({ path: 'acme/shop' })
const FILE = `${stack}.json`
const root = process.cwd()
let directory: string

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'rke2-action-setup-'))
  process.chdir(directory)
  for (const name of ['AWS_REGION', 'AWS_DEFAULT_REGION']) delete process.env[name]
})
afterEach(() => {
  process.chdir(root)
  rmSync(directory, { recursive: true })
})

/** What the command prints, or its error. */
async function setup(values: Record<string, string> = {}): Promise<string> {
  const write = jest.spyOn(process.stdout, 'write').mockImplementation(() => true)
  const call = { values: { repository: 'acme/shop', ...values }, command: [], output: 'plain' } as const
  return await runSetup(call)
    .then(() => write.mock.calls.join(''), describeError)
    .finally(() => write.mockRestore())
}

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
  await recordedCluster()
  const text = await setup({ 'aws-region': 'eu-west-1' })
  expect(text).toContain(`role-to-assume: arn:aws:iam::123456789012:role/${pullRequestRole}\n`)
  expect(text).toMatch(new RegExp(`\n3\\. .*scheduled-teardown[^]*role/${mainRole}\n[^]*actions/sweep@v1`))
  expect(text).not.toContain('vars.')
})

test('before the command, it says what the budget limits, and how an update keeps what a stack allows', async () => {
  expect(await setup()).toMatch(
    /PullRequestHours=24[\s\S]*'PullRequestRegions=\*'[\s\S]*aws cloudformation deploy/,
  )
})

test.each([
  ['c687163b', EARLIER, ['Regions=eu-west-1,us-east-2', 'm*.large,m6i.2xlarge', 'VolumeSize=200', 'Hours=0']],
  ['today', undefined, []],
])(
  'with the stack of %s, it warns about what the update takes from clusters',
  async (_, template, overrides) => {
    const PermissionsBoundary = 'arn:aws:iam::123456789012:policy/PullRequestBoundary'
    const settings = {
      servers: 1,
      agents: 0,
      ttl: 7 * 86_400,
      'server-instance-type': ['m6i.2xlarge'],
      'volume-size': 200,
    }
    const { world, handlers, context } = await recordedCluster({
      ...settings,
      'permissions-boundary': PermissionsBoundary,
    })
    const iam = async (operation, input) => handlers.iam[operation](input, { service: 'iam', operation })
    await deployStack(iam, world, {}, template)
    await provisionNodes.run(context)
    const Tags = [{ Key: 'rke2-action:cluster', Value: 'pr-7' }]
    await createRole(iam, 'rke2-pr-7-us-east-2', [], { Path: '/rke2-action/', PermissionsBoundary, Tags })
    const write = jest.spyOn(process.stderr, 'write').mockImplementation(() => true)
    await setup({ 'aws-region': 'eu-west-1' })
    const warning = write.mock.calls.join('')
    write.mockRestore()
    expect(warning.match(/append '.*/g) ?? []).toEqual(
      overrides.map((one) => expect.stringContaining(`${one}'`)),
    )
    expect(warning === '').toBe(!template)
  },
)

test('it prints the subjects that the roles trust', async () => {
  expect(await setup({ branch: 'master' })).toMatch(
    /case-sensitive.*\n\n {2}repo:acme\/shop:ref:refs\/heads\/master\n.*\n {2}repo:acme\/shop:pull_request\n/,
  )
  expect(await setup({ gitlab: 'gitlab.com' })).toContain(
    '  project_path:acme/shop:ref_type:branch:ref:main\n',
  )
})

test.each([
  ['git@github.com:Acme/Shop.git', {}, 'Acme/Shop'],
  ['https://me:secret@github.com/acme/Shop/', {}, 'acme/Shop'],
  [
    'ssh://git@gitlab.com:22/Acme/Web/shop.git',
    { repository: 'acme/web/shop', gitlab: 'gitlab.com' },
    'Acme/Web/shop',
  ],
  ['https://github.com/acme/shop.git', {}, undefined],
  ['https://github.com/NotAcme/Shop.git', {}, undefined],
  ['https://gitlab.com/Acme/Shop.git', {}, undefined],
])('in a clone of %s, it warns only if the name differs in case', async (url, values, spelling) => {
  execFileSync('git', ['init', '--quiet'], { stdio: 'ignore' })
  execFileSync('git', ['remote', 'add', 'origin', url])
  const write = jest.spyOn(process.stderr, 'write').mockImplementation(() => true)
  await setup(values)
  const warning = write.mock.calls.join('')
  write.mockRestore()
  expect(/remote is (\S+), but/.exec(warning)?.[1]).toBe(spelling)
  expect(warning).not.toContain('secret')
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

test.each([
  ['no provider', 'echo', 'exit 9', ''],
  [
    'a provider of another issuer',
    'echo "OPENIDCONNECTPROVIDERLIST arn:aws:iam::1:oidc-provider/gitlab.com"',
    'echo None',
    '',
  ],
  ['a foreign provider', 'echo "$PROVIDER"', 'echo None', 'None'],
  ['its own provider', 'echo "$PROVIDER"', `echo ${stack}`, stack],
  ['a call that fails', 'echo "$PROVIDER"', 'exit 254', ''],
])('the deploy command with %s', (_, list, get, owner) => {
  const aws = `#!/bin/sh\ncase $2 in list-*) ${list};; get-*) ${get};; deploy) printf '%s\\n' "$@";; esac\n`
  writeFileSync('aws', aws, { mode: 0o755 })
  const PROVIDER =
    'OPENIDCONNECTPROVIDERLIST\tarn:aws:iam::1:oidc-provider/token.actions.githubusercontent.com'
  const env = { PATH: `${directory}:${process.env['PATH']}`, PROVIDER }
  const command = deployCommand({ path: 'acme/shop', file: FILE })
  expect(execFileSync('sh', ['-c', command], { env, encoding: 'utf8' })).toMatch(
    new RegExp(`\nProviderOwner=${owner}\n$`),
  )
})

test('the pipeline for GitLab has only inputs of the component', () => {
  const { spec } = parse(readFileSync(join(root, 'templates/rke2-action.yml'), 'utf8').split('\n---\n')[0])
  const deployment = { path: 'acme/shop', gitlab: 'gitlab.com', file: FILE }
  const { include } = parse(`${pullRequestWorkflow(deployment).text}\n${sweepWorkflow(deployment).text}`)
  for (const at of [0, 1])
    expect(Object.keys(spec.inputs)).toEqual(expect.arrayContaining(Object.keys(include[at].inputs)))
})
