import type { IncomingMessage } from 'node:http'
import type { KubeObject } from '../kubernetes.ts'
import { notServed } from '../store/api-error.ts'
import { isObject, type Json, mergePatch } from '../store/merge-patch.ts'
import { asObject, mediaTypeOf } from './bodies.ts'

/**
 * Applies a merge patch. A strategic merge patch without lists and directives has the same result, and that is all
 * that `kubectl label`, `annotate`, `cordon`, `rollout restart` and applying a ConfigMap need.
 * @throws ApiError 415 for all other patches
 */
export function patchObject(request: IncomingMessage, current: KubeObject, patch: Json): KubeObject {
  const type = mediaTypeOf(request)
  const isStrategic = type === 'application/strategic-merge-patch+json'
  if (type !== 'application/merge-patch+json' && !isStrategic) throw notServed(`patches of type ${type}`, 415)
  if (isStrategic && !isPlain(patch))
    throw notServed('strategic merge patches with lists or directives in them', 415)
  return asObject(mergePatch(current as unknown as Json, patch))
}

/** Whether a strategic merge patch has the same meaning as a merge patch. */
const isPlain = (patch: Json): boolean =>
  !Array.isArray(patch) &&
  (!isObject(patch) || Object.entries(patch).every(([key, value]) => !key.startsWith('$') && isPlain(value)))
