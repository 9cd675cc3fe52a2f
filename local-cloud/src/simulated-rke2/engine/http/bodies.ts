import type { IncomingMessage } from 'node:http'
import * as z from 'zod'
import type { KubeObject } from '../kubernetes.ts'
import { ApiError, badRequest, notServed } from '../store/api-error.ts'
import type { DeleteOptions } from '../store/deletion.ts'
import type { Json } from '../store/merge-patch.ts'
import { evictionFromProtobuf } from './protobuf.ts'

/** The API server's limit for request bodies. */
const LIMIT_BYTES = 3 * 1024 * 1024

const Strings = z.record(z.string(), z.string())
const ObjectBody = z.looseObject({
  apiVersion: z.string().default(''),
  kind: z.string().default(''),
  metadata: z
    .looseObject({
      name: z.string().default(''),
      generateName: z.string().optional(),
      namespace: z.string().optional(),
      labels: Strings.nullish().transform((labels) => labels ?? undefined),
      annotations: Strings.nullish().transform((annotations) => annotations ?? undefined),
      finalizers: z
        .array(z.string())
        .nullish()
        .transform((finalizers) => finalizers ?? undefined),
    })
    .prefault({}),
})

const DeleteBody = z.looseObject({
  gracePeriodSeconds: z
    .int()
    .min(0)
    .nullish()
    .transform((seconds) => seconds ?? undefined),
  propagationPolicy: z.enum(['Orphan', 'Background', 'Foreground']).nullish(),
  preconditions: z.object({ uid: z.string().optional(), resourceVersion: z.string().optional() }).optional(),
  dryRun: z.array(z.string()).optional(),
})

const PROTOBUF = 'application/vnd.kubernetes.protobuf'

async function readBytes(request: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length
    if (size > LIMIT_BYTES) throw new ApiError(413, 'RequestEntityTooLarge', `limit is ${LIMIT_BYTES}`)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

export const mediaTypeOf = (request: IncomingMessage) =>
  (request.headers['content-type'] ?? 'application/json').split(';')[0]?.trim() ?? ''

/** @throws ApiError 415 for unsupported media types, 400 for invalid bodies */
export async function readBody(request: IncomingMessage): Promise<Json | undefined> {
  const type = mediaTypeOf(request)
  const bytes = await readBytes(request)
  if (bytes.length === 0) return undefined
  if (type === PROTOBUF)
    throw notServed('helm install or kubectl create, which send protobuf (kubectl apply -f works)', 415)
  if (!/[/+]json$/.test(type)) throw notServed(`bodies of type ${type}`, 415)
  try {
    return JSON.parse(bytes.toString())
  } catch (error) {
    throw badRequest(`the body can't be read: ${(error as Error).message}`)
  }
}

/** The body of an eviction, which kubectl drain sends in binary form. @throws ApiError as `readBody` */
export async function readEviction(request: IncomingMessage): Promise<unknown> {
  return mediaTypeOf(request) === PROTOBUF
    ? evictionFromProtobuf(await readBytes(request))
    : readBody(request)
}

/** @throws ApiError 400 naming the invalid field */
export function asObject(body: unknown): KubeObject {
  const parsed = ObjectBody.safeParse(body)
  if (!parsed.success) throw badRequest(describe(parsed.error))
  return parsed.data
}

/** Options from the body take precedence over the query. @throws ApiError 400; 501 for a dry run, and for the propagation policies Orphan and Foreground */
export function asDeleteOptions(body: unknown, query: URLSearchParams): DeleteOptions {
  const parsed = DeleteBody.safeParse(body ?? {})
  if (!parsed.success) throw badRequest(describe(parsed.error))
  const { dryRun = [], propagationPolicy, gracePeriodSeconds, preconditions } = parsed.data
  if (dryRun.length > 0) throw notServed('dry runs')
  const policy = propagationPolicy ?? query.get('propagationPolicy') ?? 'Background'
  if (policy !== 'Background') throw notServed(`the propagation policy ${policy}`)
  const grace = query.get('gracePeriodSeconds')
  return {
    preconditions,
    gracePeriodSeconds: gracePeriodSeconds ?? (grace === null ? undefined : Number(grace)),
  }
}

const describe = (error: z.ZodError) =>
  error.issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`).join('; ')
