import { expect, test } from '@jest/globals'
import { policySchema } from '../../local-cloud/src/simulated-aws/world/policy.ts'
import { ONE, running, start } from '../operations/running.ts'
import { BOUNDARY, COMPANY_RULES, createBoundary, deployInCompany, PATH, TAGS } from './company.ts'
import { createRole, MAIN, PULL_REQUEST, sessionOf } from './stack.ts'

async function inCompany(boundary?: object) {
  const played = await start()
  const { world } = played
  const user = { ...world.userKey }
  const iam = (operation, input) => played.call('iam', operation, input)
  await createBoundary(iam, boundary)
  await deployInCompany(iam, world)
  Object.assign(world, { orgPolicy: policySchema.parse(JSON.stringify(COMPANY_RULES)) })
  const actAs = (role?: string) => {
    const { accessKeyId, secretAccessKey } = role ? sessionOf(world, role) : user
    Object.assign(world.userKey, { accessKeyId, secretAccessKey })
  }
  const nodeRoles = () => [...world.roles.values()].filter(({ arn }) => arn.includes('/rke2-'))
  return { ...played, iam, actAs, nodeRoles }
}

const BY_HAND = `--permissions-boundary ${BOUNDARY} --iam-path ${PATH} --tags cost-center=4711`

test.each([
  [MAIN, 'shop'],
  [PULL_REQUEST, 'pr-1'],
])('%s needs no input to meet the company’s rules, from up to down', async (role, name) => {
  const { ok, actAs, nodeRoles, machines } = await inCompany()
  actAs(role)
  await ok(`up ${name} --servers 3 --agents 1 --ttl 4h --tags team=shop --checks api`)
  expect(
    nodeRoles().map(({ arn, permissionsBoundary }) => [arn.includes(PATH), permissionsBoundary]),
  ).toEqual(new Array(2).fill([true, BOUNDARY]))
  for (const { tags } of machines()) expect(tags).toMatchObject({ 'cost-center': '4711', team: 'shop' })
  await ok(`scale ${name} --agents 2`)
  await ok(`down ${name}`)
  await ok(`down ${name}`)
  expect([machines(), nodeRoles()]).toEqual([[], []])
})

test('a person gives the tags once, and everything that later commands create has them', async () => {
  const { ok, world, before } = await inCompany()
  const untagged: string[] = []
  before('ssm', 'PutParameter', ({ Name, Overwrite, Tags = [] }) => {
    if (!Overwrite && !Tags.some(({ Key }) => Key === 'cost-center')) untagged.push(Name)
  })
  await ok(`up shop --servers 3 --agents 1 --ttl 4h --create-vpc ${BY_HAND} --checks api`)
  await ok('backup shop --backup-to s3://acme')
  await ok('up shop --agents 2 --checks api')
  for (const [id, tags] of world.tags)
    if (tags['rke2-action:cluster'] && !tags['cost-center']) untagged.push(id)
  await ok('down shop')
  expect(untagged).toEqual([])
})

test.each([
  [MAIN, 'shop'],
  [PULL_REQUEST, 'pr-1'],
])('%s tags each rule of a security group, also with a tag that is added later', async (role, name) => {
  const { ok, actAs, world } = await inCompany()
  actAs(role)
  await ok(`up ${name} --servers 1 --agents 0 --ttl 4h --checks api`)
  await ok(`up ${name} --tags team=shop --checks api`)
  const rules = [...world.securityGroups.values()]
    .filter(({ name }) => name !== 'default')
    .flatMap(({ rules }) => rules.filter(({ direction }) => direction === 'ingress'))
  expect(rules.length).toBeGreaterThan(5)
  for (const { id } of rules)
    expect(world.tags.get(id)).toMatchObject({ 'cost-center': '4711', team: 'shop' })
  await ok(`down ${name}`)
  expect([...world.tags.keys()].filter((id) => id.startsWith('sgr-'))).toEqual([])
})

test('the stack’s tags are also on what outlives a cluster, and on a copy', async () => {
  const { ok, actAs, world } = await inCompany()
  actAs(MAIN)
  for (const line of [
    `up shop ${ONE} --ttl 4h --checks api --backup-to s3://acme`,
    'save shop --as saved',
    'up copy --from saved --ttl 4h --checks api',
    'bake-image',
    'invite site --machines own --servers 1 --agents 0',
  ])
    await ok(line)
  const isOurs = (tags) => Object.keys(tags).some((key) => key.startsWith('rke2-action:'))
  expect([...world.tags].filter(([, tags]) => isOurs(tags) && !tags['cost-center'])).toEqual([])
  expect([...world.tags.keys()].filter((id) => id.startsWith('ami-')).length).toBeGreaterThan(1)
})

test('a role that may tag neither rules nor the key of backups creates them without tags, and says so', async () => {
  const { call, ok, world } = await start()
  const Statement = [
    { Effect: 'Allow', Action: '*', Resource: '*' },
    { Effect: 'Deny', Action: 'ec2:CreateTags', Resource: 'arn:*:ec2:*:*:security-group-rule/*' },
    {
      Effect: 'Deny',
      Action: 'ssm:AddTagsToResource',
      Resource: 'arn:*:ssm:*:*:parameter/rke2-action-backups/*',
    },
  ]
  await createRole((operation, input) => call('iam', operation, input), 'earlier', [
    { Version: '2012-10-17', Statement },
  ])
  const { accessKeyId, secretAccessKey } = sessionOf(world, 'earlier')
  Object.assign(world.userKey, { accessKeyId, secretAccessKey })
  const { text } = await ok(`up shop ${ONE} --tags team=shop --checks api --backup-to s3://acme`)
  expect(text).toMatch(/tags are missing on the rules.*tags are missing on \/rke2-action-backups\/key/s)
})

test('the sweep deletes a pull request’s stray role below the path, and none of the company’s', async () => {
  const { ok, iam, actAs, wait, world } = await inCompany()
  const common = { Path: PATH, PermissionsBoundary: BOUNDARY, Tags: TAGS }
  const Tags = [...TAGS, { Key: 'rke2-action:cluster', Value: 'pr-1' }]
  await createRole(iam, 'rke2-pr-stray', [], { ...common, Tags })
  await createRole(iam, 'billing', [], common)
  await createRole(iam, 'rke2-monitoring', [], common)
  await wait('25h')
  actAs(MAIN)
  await ok('sweep')
  expect([...world.roles.keys()]).toEqual([MAIN, PULL_REQUEST, 'billing', 'rke2-monitoring'])
})

test('a pull request still can’t reach another cluster with its own role', async () => {
  const { ok, run, actAs, machines } = await inCompany()
  actAs(MAIN)
  await ok(`up shop ${ONE} --ttl 4h --checks api`)
  actAs(PULL_REQUEST)
  expect((await run('down shop')).exitCode).toBe(1)
  expect(machines()).toHaveLength(2)
})

test('a boundary that would keep nodes from working is refused before anything is created', async () => {
  const { refused, actAs } = await inCompany({
    Statement: { Effect: 'Allow', NotAction: ['ssmmessages:*', 'ec2messages:*'], Resource: '*' },
  })
  actAs(MAIN)
  await refused(`up shop ${ONE} --ttl 4h`, 'boundary-insufficient')
})

test('a denial by the organization names the inputs that meet its rules', async () => {
  const { run, ok } = await inCompany()
  const up = async (options = '') => (await run(`up shop ${ONE} --ttl 4h --checks api ${options}`)).text
  expect(await up()).toMatch(/A policy of your AWS organization denies ssm:PutParameter.*--tags/)
  expect(await up('--tags cost-center=4711')).toMatch(
    /organization denies iam:Create.*--permissions-boundary/,
  )
  await ok(`up shop ${ONE} --ttl 4h --checks api ${BY_HAND}`)
})

test('a denial by a boundary does not advise to add a policy', async () => {
  const { run, actAs } = await inCompany({
    Statement: { Effect: 'Allow', NotAction: 'ssm:PutParameter', Resource: '*' },
  })
  actAs(MAIN)
  const { text } = await run(`up shop ${ONE} --ttl 4h`)
  expect(text).toContain('The permissions boundary of this run’s role denies ssm:PutParameter')
  expect(text).not.toMatch(/deploy\.json|deploy the stack/)
})

test.each([
  'list',
  'sweep',
  'down shop --dry-run',
  'scale shop --agents 2 --dry-run',
  'down typo',
  'down shop',
])('%s shows the account and the region', async (line) => {
  const { ok } = await running()
  expect((await ok(line)).text).toContain('AWS account 123456789012 in eu-west-1')
})
