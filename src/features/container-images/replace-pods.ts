import * as z from 'zod'
import type { Context } from '../../context/context.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { defineScript, pythonProgram } from '../../platform/nodes/define-script.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { UserError } from '../../runtime/errors.ts'
import { groupBy } from '../../runtime/group-by.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { LoadedImage } from './loaded-images.ts'
import program from './scripts/evict-outdated.py'

/** Why a pod remains, and what to do about it. */
const OBSTACLES = {
  pulls: ['pulls the image from its registry', 'Set imagePullPolicy to IfNotPresent.'],
  unmanaged: ['has no controller that would replace it', 'Delete pods without a controller with kubectl.'],
  budget: [
    'is kept by its PodDisruptionBudget',
    'Check why the new pods are not ready, or delete the old ones with kubectl.',
  ],
  terminating: ['is still terminating', 'Wait until the old pods are gone.'],
} as const

// Four times the default grace period of a pod.
const WITHIN_SECONDS = 120

export const evictOutdated = (
  images: readonly Pick<LoadedImage, 'name' | 'id'>[],
  withinSeconds = WITHIN_SECONDS,
) => {
  const builds = [...groupBy(images, ({ name }) => name)].map(([name, some]) => [
    name,
    some.map(({ id }) => id),
  ])
  return defineScript({
    name: 'evict-outdated',
    body: pythonProgram(program),
    settings: { BUILDS: JSON.stringify(Object.fromEntries(builds)), WITHIN: String(withinSeconds) },
    answer: z.object({
      evicted: z.int(),
      remaining: z.array(
        z.object({ pod: z.string(), reason: z.enum(['pulls', 'unmanaged', 'budget', 'terminating']) }),
      ),
    }),
    timeoutSeconds: withinSeconds + 60,
  })
}

/**
 * Replaces the pods that run an earlier build of these images. Kubernetes doesn't, and the tests would pass on that build.
 * @throws UserError if such a pod remains
 */
export async function replaceOutdatedPods(context: Context, images: readonly LoadedImage[]): Promise<void> {
  const { log, nodes, runner } = context
  const server = await findReadyServer(context, (await nodes()).servers)
  const [{ evicted = 0, remaining = [] } = {}] = answersOf(await runner.run(evictOutdated(images), [server]))
  if (evicted) log.info(`evicted ${pluralize(evicted, 'pod')} with an earlier build`)
  if (!remaining.length) return
  const lines = remaining.map(({ pod, reason }) => `\n  ${pod} ${OBSTACLES[reason][0]}`)
  const remedies = new Set(remaining.map(({ reason }) => OBSTACLES[reason][1]))
  throw new UserError(`the images are loaded, but some pods still run another build:${lines.join('')}`, {
    code: 'old-build-runs',
    hint: `${[...remedies].join(' ')} Then run ${thisStep()} again.`,
  })
}
