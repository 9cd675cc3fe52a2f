import { teardown } from '../../actions/teardown/teardown.ts'
import { findCreator } from '../../context/assert-owner.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { runPhase } from '../../context/phase.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { operate } from '../../operations/operate.ts'
import type { Operation, Plan } from '../../operations/operation.ts'
import type { Note } from '../../operations/with-cluster-lease.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { throwAll } from '../../runtime/errors.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { readRequest } from '../../settings/read-request.ts'
import { bakingCluster } from './baked-image.ts'
import { bakeImage, chooseRecipe } from './create-image.ts'

type BakeInputs = Parsed<{
  'instance-type': readonly string[]
  'volume-size': number
  'image-ttl': number
  import: boolean
}>
type BakeOutput = 'image-id' | 'rke2-version' | 'expires-at'

// Longer than baking takes, so that the machine deletes itself only when the run was killed. In seconds.
const MACHINE_TTL = 2 * 3600

/** Makes an image, and deletes everything else that it has created. */
export async function runBakeImage(inputs: BakeInputs, io: ActionIo<BakeOutput>): Promise<void> {
  // The machine is a cluster by itself, so that it has a lease and is deleted like every other cluster, also after a crash.
  const given = {
    ...inputs.given,
    'cluster-name': 'bake',
    servers: 1,
    agents: 0,
    'server-instance-type': inputs['instance-type'],
    'volume-size': inputs['volume-size'],
    balancer: 'none',
    teardown: 'always',
    ttl: MACHINE_TTL,
  }
  const opened = openContext(readRequest(given).spec, io)
  const recipe = { ...(await chooseRecipe(opened)), imported: inputs.import }
  const bake = async (context: ResolvedContext) => {
    const image = await runPhase('bake-image', context, (own) =>
      bakeImage(own, { recipe, lifetime: inputs['image-ttl'] }),
    )
    io.output('image-id', image.id)
    io.output('rke2-version', image.rke2Version)
    io.output('expires-at', timeTag(image.expiresAt))
  }
  const operation: Operation<Parsed, Plan> = {
    name: 'bake-image',
    intent: 'bake',
    finishes: ['creation'],
    plan: async () => ({ steps: [] }),
    work: (_plan, _inputs, { note }) => ({
      phases: [(context) => deleteAfter(context, note, bake)],
      mayDelete: true,
    }),
  }
  const cluster = bakingCluster(recipe)
  // All repositories share an image, so any of them may continue an interrupted bake.
  const owner = (await findCreator(opened.aws, cluster))?.repository
  await operate(operation, { given: { ...given, 'cluster-name': cluster, 'cluster-owner': owner } }, io)
}

/** Deletes the machine at once, and not at the end of the job, unless the run was cancelled: then there is no time for it here. */
async function deleteAfter(
  context: ResolvedContext,
  note: Note,
  bake: (context: ResolvedContext) => Promise<void>,
): Promise<void> {
  const { signal, spec, log } = context
  const [baked] = await Promise.allSettled([bake(context)])
  signal.throwIfAborted()
  const own = { ...context, cluster: spec.clusterName, timeout: spec.timeout, log: log.scoped('teardown') }
  // The machine may be that of an interrupted run.
  const reason = { because: 'named', by: 'bake-image' } as const
  const [deleted] = await Promise.allSettled([teardown({ ...own, reason })])
  if (deleted.status === 'fulfilled') note({ heldLease: false })
  throwAll([baked, deleted].flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : [])))
}
