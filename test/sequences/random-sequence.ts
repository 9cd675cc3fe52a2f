import type { Arbitrary } from 'fast-check'
import * as fc from 'fast-check'
import { RECORDED } from '../migrations/recordings.ts'
import { lineOf, parseLine } from '../simulator/command-line.ts'
import { BUILDS, CONFIG_FILE } from '../simulator/user-files.ts'
import { CREATED } from './invariants/nothing-left.ts'
import { type Options, options } from './random-options.ts'
import { type Command, LAST_ADVICE, type Sequence, type Step } from './sequence.ts'

const ACTIONS = {
  load: 'load-images',
  up: 'cluster',
  down: 'teardown',
  verify: 'verify-ha',
  logs: 'node-logs',
}
const PHASES = ['bootstrap-first-server', 'join-servers', 'join-agents', 'install-cilium']

/** `value` in so many percent of the cases. Shrinking leaves it out. */
const sometimes = <T>(chance: number, value: Arbitrary<T>): Arbitrary<T | undefined> =>
  fc.tuple(fc.nat(99), value).map(([dice, one]) => (dice >= 100 - chance ? one : undefined))

const weighted = <T>(...choices: [number, Arbitrary<T>][]): Arbitrary<T> =>
  fc.oneof(...choices.map(([weight, arbitrary]) => ({ weight, arbitrary })))

const [shop, test] = [fc.constant('shop'), fc.constant('test')]
const mostlyShop = sometimes(8, test).map((name) => name ?? 'shop')
const none = fc.constant(undefined)

const interrupt = fc.record({
  signal: fc.constantFrom('SIGKILL' as const, 'SIGINT' as const),
  at: weighted([3, fc.integer({ min: 1, max: 12 })], [1, fc.integer({ min: 1, max: 30 })]),
})

const BLOG = { 'env:GITHUB_REPOSITORY': 'acme/blog' }
/** Other jobs run in acme/shop. This repository uses the same names, mostly by accident. */
const blog = fc.constantFrom<Options>(BLOG, BLOG, { ...BLOG, 'cluster-owner': 'acme/shop' })

interface Chances {
  readonly cluster?: Arbitrary<string | undefined>
  /** In percent. */
  readonly interrupted?: number
  readonly asAction?: number
  readonly withProgram?: number
  /** Of the jobs, those of a second repository. */
  readonly fromBlog?: number
}

function command(
  name: string,
  given: Arbitrary<Options> = fc.constant({}),
  { cluster = mostlyShop, interrupted = 15, asAction = 25, withProgram = 0, fromBlog = 10 }: Chances = {},
): Arbitrary<Command> {
  return fc
    .record({
      cluster,
      options: given,
      isAction: sometimes(asAction, fc.constant(true)).map(Boolean),
      ofBlog: sometimes(fromBlog, blog),
      program: sometimes(withProgram, fc.constantFrom('true', 'false')),
      interrupt: sometimes(interrupted, interrupt),
      secondsLeft: sometimes(6, fc.integer({ min: 3, max: 5 })),
      faults: sometimes(6, fc.integer({ min: 1, max: 999 })),
    })
    .map(({ interrupt, secondsLeft, faults, ofBlog, options: { confirm, ...given }, ...line }) => ({
      line: lineOf({
        ...line,
        command: (line.isAction && ACTIONS[name]) || name,
        options: { ...given, ...(confirm && { confirm: line.cluster }), ...(line.isAction && ofBlog) },
      }),
      ...(interrupt && { interrupt }),
      // Retries take longer than those few seconds.
      ...(faults ? { faults } : secondsLeft && { secondsLeft }),
    }))
}

const SMALL = { servers: '1', agents: '1' }
const MACHINES = {
  ...{ servers: 50, agents: 40, 'node-groups': 35, 'server-instance-type': 50, 'agent-instance-type': 60 },
  ...{ 'volume-size': 60, 'artifact-url': 30, balancer: 60, ttl: 100, protect: 15 },
}
const NODES = { 'server-labels': 50, 'agent-labels': 50, 'rke2-config': 75, 'node-setup': 25, images: 20 }
const CHANGES = {
  ...{ servers: 10, agents: 15, 'node-groups': 6, 'server-instance-type': 6, 'agent-instance-type': 12 },
  ...{ 'volume-size': 10, 'agent-labels': 8, 'rke2-config': 8, 'rke2-version': 8, ttl: 45, protect: 12 },
  ...{ 'node-setup': 6, images: 6, confirm: 25 },
}
const version = fc.constantFrom('v1.34', 'v1.35')

const create = version.chain((one) =>
  command('up', options({ ...MACHINES, ...NODES, 'backup-to': 25 }, { ...SMALL, 'rke2-version': one }), {
    cluster: shop,
    interrupted: 10,
    asAction: 50,
    fromBlog: 0,
  }),
)
/** With nothing but a size. */
const createBare = command('up', fc.constant(SMALL), { cluster: shop, interrupted: 0 })
const phase = (name: string) =>
  command(name, undefined, { cluster: shop, asAction: 100, interrupted: 5, fromBlog: 3 })
const provision = (given: Arbitrary<Options>) =>
  command('provision-nodes', given, { cluster: shop, asAction: 100 })

/** What an earlier release did not store of its small cluster, and a run asks for. */
const ORIGINAL = {
  'server-labels': 'team=shop',
  'agent-labels': 'team=web',
  'rke2-config': '{kubelet-arg: [max-pods=200], debug: true}',
}

const up = command('up', options(CHANGES), { withProgram: 10 })
const upWithTeardown = command('up', options({ ttl: 20, teardown: 100 }), { withProgram: 80 })
/** The user edits the config file, and types some of its settings too. */
const upWithConfig = fc
  .tuple(
    command('up', options({ ttl: 50, teardown: 60, 'volume-size': 30 }, { config: CONFIG_FILE })),
    options({ ttl: 70, teardown: 60, 'volume-size': 40, 'agent-instance-type': 30, agents: 20 }),
  )
  .map(([step, config]) => ({ ...step, config }))
const build = fc.constantFrom(...Object.keys(BUILDS))
/** The action takes archives as an input, and the command as words. */
const load = (interrupted = 15, archive = build) =>
  command(
    'load',
    archive.map((images) => ({ images })),
    { interrupted },
  ).map((step) =>
    step.line.startsWith('uses') ? step : { ...step, line: step.line.replace('--images ', '') },
  )
const exec = command('exec', fc.constant({ on: 'all' }), { asAction: 0 }).map((step) => ({
  ...step,
  line: `${step.line} -- true`,
}))
const scale = (interrupted = 15) =>
  command('scale', options({ servers: 40, agents: 50, 'node-groups': 30, confirm: 20, 'dry-run': 4 }), {
    interrupted,
  })
const upgrade = (interrupted = 15) =>
  command('upgrade', options({ 'rke2-version': 50, 'rke2-config': 55, restart: 15 }), {
    interrupted,
    withProgram: 5,
  })
const backup = command(
  'backup',
  options({ 'backup-every': 30, 'backup-keep': 30 }, { 'backup-to': 's3://acme' }),
  { cluster: shop, interrupted: 8 },
)
const restore = (cluster: Arbitrary<string>, always: Options = {}) =>
  command(
    'up',
    options(
      { isolate: 60, teardown: 35, ttl: 50, servers: 60 },
      { 'restore-from': 's3://acme/shop', ...always },
    ),
    { cluster },
  )
const afterSave = fc.constantFrom('', '--then start', '--then delete')
const save = (interrupted = 15) =>
  command(
    'save',
    afterSave.map((more) => parseLine(`save --as golden ${more}`).options),
    { cluster: shop, interrupted },
  )
const copy = command('up', options({ ttl: 70, teardown: 20 }, { from: 'golden' }), {
  cluster: fc.oneof(test, test, shop),
})
const recover = command(
  'recover',
  sometimes(15, fc.constant({})).map((one) => one ?? { confirm: 'shop' }),
  { cluster: shop },
)
const down = command(
  'down',
  sometimes(15, fc.constantFrom<Options>({ 'only-own': 'true' }, { protect: 'false' })).map(
    (one) => one ?? {},
  ),
)
const sweep = command('sweep', options({ 'delete-saved': 20, 'dry-run': 10 }), { cluster: none })
const bake = command('bake-image', options({ 'rke2-version': 50 }), { cluster: none, interrupted: 30 })
const look = fc.oneof(
  command('verify'),
  command('logs'),
  command('plan', options(CHANGES)),
  command('list', undefined, { cluster: none }),
  command('kubeconfig').map((one) => ({ ...one, line: `${one.line} -- true` })),
)
const bare = (name: string) => command(name, undefined, { cluster: shop, interrupted: 5 })

const wait = fc.record({ wait: fc.constantFrom('6m', '80m', '5h', '2d', '31d') })
const days = fc.record({ wait: fc.constantFrom('1d', '3d', '10d', '45d') })
const lose = fc.record({
  lose: fc.constantFrom(
    ['shop-agent-1'],
    ['shop-server-1'],
    ['shop-server-2'],
    ['shop-server-1', 'shop-server-2'],
    ['shop-server-1', 'shop-server-2', 'shop-server-3', 'shop-agent-1', 'shop-agent-2'],
  ),
})
const loseQuorum = fc.record({
  lose: fc.constantFrom(['shop-server-1', 'shop-server-2'], ['shop-server-2', 'shop-server-3']),
})
const shutDown = fc.record({ shutDown: fc.constantFrom(['shop-server-1'], ['shop-agent-1']) })
const follow = fc.record({ follow: fc.nat(LAST_ADVICE) })

const anyStep = weighted<Step>(
  [8, up],
  [3, upWithTeardown],
  [4, upWithConfig],
  [3, load()],
  [2, exec],
  [2, shutDown],
  [1, command('up', options({ ttl: 80 }), { cluster: fc.constant('shpo') })],
  [2, command('up', options({ ttl: 30 }, ORIGINAL), { cluster: shop })],
  [6, scale()],
  [5, upgrade()],
  [2, fc.oneof(backup, bare('backup'))],
  [2, save()],
  [2, recover],
  [2, down],
  [4, sweep],
  [2, bake],
  [6, look],
  [2, fc.oneof(provision(options({ ttl: 40, agents: 30 })), ...PHASES.map(phase))],
  [4, wait],
  [4, lose],
  [5, follow],
)

const threeServers = command('scale', fc.constant({ servers: '3' }), { cluster: shop, interrupted: 0 })

const moreAgents = command('scale', fc.constant({ agents: '3' }), { cluster: shop, interrupted: 0 })
const protect = command('up', fc.constant({ protect: 'true' }), { cluster: shop })

const unprotect = command('up', options({ ttl: 40 }, { protect: 'false' }), { cluster: shop })
const addGroup = command('scale', options({ 'node-groups': 100, confirm: 20 }), { cluster: shop })

const ofBlog = (name: string, given?: Arbitrary<Options>) =>
  command(name, given, { cluster: shop, asAction: 100, fromBlog: 100, interrupted: 5 })
const blogJob = fc.oneof(
  ofBlog('up', options({ ttl: 50, teardown: 50, agents: 20 })),
  ofBlog('down'),
  ofBlog('scale', options({ agents: 100 })),
  ofBlog('upgrade', options({ restart: 100 })),
  ofBlog('save', fc.constant(parseLine('save --as golden --then delete').options)),
  ofBlog('kubeconfig'),
)

const inOrder = (...steps: Arbitrary<Step>[]): Arbitrary<Step[]> => fc.tuple(...steps)
const maybe = (step: Arbitrary<Step>) => sometimes(50, step).map((one) => one ?? { wait: '1s' })

/** One step, or a few of which the later ones need the earlier ones: by chance a restore would hardly ever find a backup. */
const episode = weighted<Step[]>(
  [24, inOrder(anyStep)],
  [2, inOrder(backup, restore(mostlyShop.map((name) => (name === 'shop' ? 'test' : 'shop'))))],
  [2, inOrder(backup, fc.oneof(down, lose, wait), restore(shop), maybe(restore(shop)))],
  [3, inOrder(save(), copy)],
  [2, inOrder(save(100), maybe(wait), anyStep)],
  [2, inOrder(upgrade(100), fc.oneof(bare('upgrade'), anyStep))],
  [2, inOrder(scale(100), fc.oneof(bare('scale'), anyStep))],
  [2, inOrder(threeServers, loseQuorum, recover)],
  [
    1,
    inOrder(
      threeServers,
      command('scale', options({ agents: 30 }, { servers: '1' }), { cluster: shop, interrupted: 50 }),
    ),
  ],
  [2, inOrder(wait, fc.oneof(sweep, up), follow)],
  [2, inOrder(up, fc.oneof(scale(), follow))],
  [2, inOrder(lose, fc.oneof(up, scale(), recover), follow)],
  [1, inOrder(upWithConfig, upWithConfig)],
  [2, build.chain((one) => inOrder(load(80, fc.constant(one)), load(0, fc.constant(one)), moreAgents))],
  [2, inOrder(protect, shutDown, fc.oneof(up, anyStep), follow)],
  [3, inOrder(up, anyStep)],
  [5, inOrder(blogJob, maybe(blogJob))],
  [3, inOrder(protect, unprotect, days, sweep)],
  [3, inOrder(addGroup, maybe(addGroup))],
  [3, inOrder(up, days, sweep)],
)

const OWN = { machines: 'own', servers: '1', agents: '2' }
const ofShop = { cluster: shop, interrupted: 10 }
const invite = (given: Arbitrary<Options>) => command('invite', given, { ...ofShop, asAction: 0 })
const ownMachine = (role: 'server' | 'agent', index: number) =>
  sometimes(15, fc.constantFrom('rke2' as const, 'nginx' as const)).map((software) => ({
    ...{ cluster: 'shop', role, hostname: `shop-${role}-${index}` },
    ...(software && { software: [software] }),
  }))
const join = fc.record({
  join: fc.tuple(ownMachine('server', 1), ownMachine('agent', 1), ownMachine('agent', 2)),
})
const upOwn = command(
  'up',
  options({ ttl: 30, confirm: 40, protect: 25, teardown: 10, 'node-setup': 15, images: 15 }, OWN),
  ofShop,
)
const scaleOwn = (agents: string) => command('scale', fc.constant({ agents }), ofShop)

const ownEpisode = weighted<Step[]>(
  [4, inOrder(upOwn)],
  [3, inOrder(scaleOwn('1'))],
  [6, inOrder(fc.oneof(upgrade(), backup, load(), exec, look, recover, follow))],
  [3, inOrder(down, follow)],
  [4, inOrder(fc.oneof(wait, days), sweep)],
  [2, inOrder(shutDown, fc.oneof(down, upOwn, scaleOwn('1'), exec), fc.constant({ turnOn: true }), upOwn)],
  [2, inOrder(scaleOwn('1'), invite(fc.constant(OWN)), join, scaleOwn('2'))],
)

const start = weighted<Sequence>(
  [12, create.map((step) => ({ steps: [step] }))],
  [2, inOrder(createBare, days, create).map((steps) => ({ steps }))],
  [1, inOrder(provision(options(MACHINES, SMALL)), ...PHASES.map(phase)).map((steps) => ({ steps }))],
  [7, fc.constantFrom(...Object.keys(RECORDED)).map((from) => ({ from, steps: [] }))],
)

const ownStart = inOrder(invite(options({ ttl: 30 }, OWN)), join, upOwn).map((steps) => ({ steps }))

const followedBy = (first: Arbitrary<Sequence>, next: Arbitrary<Step[]>): Arbitrary<Sequence> =>
  fc.tuple(first, fc.array(sometimes(75, next), { minLength: 4, maxLength: 4 })).map(([one, episodes]) => ({
    ...one,
    steps: [...one.steps, ...episodes.flatMap((steps) => steps ?? [])],
  }))

const WORK = [
  'up shop',
  'backup shop',
  // More than any cluster has, so that no loss is asked for.
  'scale shop --agents 6',
  'upgrade shop --restart',
  'save shop --as late',
  'down shop',
]
const anyCommand = fc.constantFrom(...WORK.map((line) => `${line} --timeout 5m`), 'sweep')

/** These come last, because the other invariants assume that only the product changes a cluster, one command at a time. */
const ending = weighted<Step>(
  [2, fc.record({ drift: fc.nat(999), next: fc.oneof(anyCommand, fc.constant('up shop --timeout 5m')) })],
  [1, fc.record({ together: fc.tuple(anyCommand, anyCommand), at: fc.integer({ min: 2, max: 8 }) })],
).map((step) => [{ line: 'up shop --ttl 1d --timeout 5m' }, step])

const laterEnding = fc
  .record({ later: fc.constantFrom('restore', 'jobs', 'kill'), nth: fc.nat(7) })
  .map((step) => [{ line: 'up shop --ttl 1d --timeout 5m' }, step])

/** Backups are scheduled, a setting changes, and then the cluster is restored. */
const replacement = fc
  .tuple(
    fc.constantFrom(
      "upgrade shop --rke2-config '{kubelet-arg: [max-pods=120]}'",
      'upgrade shop --rke2-config none',
      'uses scale shop --servers 1 --agents 2 --confirm shop',
      'scale shop --servers 3',
    ),
    fc.nat(1),
  )
  .map(([line, nth]) => [
    { line: 'up shop --ttl 1d --backup-to s3://acme --timeout 5m' },
    { line },
    { later: 'replace', nth },
  ])

const neighbour = fc.record({
  arrives: fc.constantFrom('first', 'second', 'last', 'late'),
  machine: fc.constantFrom('running', 'stopped', 'none'),
  tag: fc.constantFrom('owned', 'shared', '', ''),
  ...{
    sharesVpc: fc.boolean(),
    attaches: fc.boolean(),
    hasServices: fc.boolean(),
    sharesGroup: fc.boolean(),
  },
})

const controllers = fc.record({
  created: fc.subarray(Object.keys(CREATED)),
  isTornDown: sometimes(40, fc.constant(true)).map(Boolean),
})

const failedLaunch = fc.constant<Sequence>({
  steps: [{ overQuota: 'up shop --servers 1 --agents 1 --ttl 4h --timeout 3m' }],
})

/** A cluster beside a namesake, and what a user may do with it. In the end, time passes until it has expired. */
export const randomSequence = fc
  .tuple(
    weighted([6, followedBy(start, episode)], [1, followedBy(ownStart, ownEpisode)]),
    sometimes(30, ending),
    sometimes(30, laterEnding),
    neighbour,
    controllers,
    sometimes(10, failedLaunch),
    sometimes(40, replacement),
  )
  .map(([one, drifted, later, neighbour, controllers, failed, replaced]): Sequence => {
    const { steps, ...account } = failed ?? {
      ...one,
      steps: [...one.steps, ...(drifted ?? later ?? replaced ?? [])],
    }
    return { ...account, neighbour, controllers, steps: [...steps, { later: 'time', nth: 0 }] }
  })
