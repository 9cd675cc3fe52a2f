import type { PutParameterRequest } from '@aws-sdk/client-ssm'
import { AwsFault } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'

/** "After deleting a parameter, wait for at least 30 seconds to create a parameter with the same name" (DeleteParameter). */
const FORGETTING_SECONDS = 30
/** Duration of an update, in milliseconds at any speed. */
const UPDATE_MS = 10

interface Updates {
  inProgress: Set<string>
  /** Milliseconds since the epoch. */
  deletedAt: Map<string, number>
}

const updates = new WeakMap<World['parameters'], Updates>()

function updatesOf({ parameters }: World): Updates {
  const known = updates.get(parameters) ?? { inProgress: new Set(), deletedAt: new Map() }
  updates.set(parameters, known)
  return known
}

export const noteDeletion = (world: World, name: string) =>
  updatesOf(world).deletedAt.set(name, world.clock.now())

/**
 * Updates a parameter. Fails during another update, and when a recently deleted parameter is created again with tags, because the service still has
 * the old tags (awslabs/aws-orbit-workbench issue 1170).
 */
export async function updateParameter<T>(
  world: World,
  { Name: name = '', Tags: tags }: PutParameterRequest,
  update: () => T,
): Promise<T> {
  const { inProgress, deletedAt } = updatesOf(world)
  const forgottenAt = (deletedAt.get(name) ?? 0) + (FORGETTING_SECONDS * 1000) / world.speed
  if (tags?.length && world.clock.now() < forgottenAt)
    throw new AwsFault(
      'TooManyUpdates',
      'Failed to create the parameter since stale tags associated to the name detected. Please retry in a while or change a parameter name.',
    )
  if (inProgress.has(name)) throw new AwsFault('TooManyUpdates', '')
  inProgress.add(name)
  try {
    const updated = update()
    await world.clock.sleep(UPDATE_MS)
    return updated
  } finally {
    inProgress.delete(name)
  }
}
