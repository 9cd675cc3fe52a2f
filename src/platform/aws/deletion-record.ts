import { paginateGetParametersByPath, type SSMClient } from '@aws-sdk/client-ssm'
import * as z from 'zod'
import { names } from '../../decisions/state/names.ts'
import { type Tags, tagKeys, timeTag } from '../../decisions/state/tags.ts'
import { batches } from '../../runtime/batches.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import type { AwsClients } from './clients.ts'
import { findUserTags } from './find-user-tags.ts'
import type { Leftover } from './leftover.ts'
import { allPages } from './pages.ts'
import { createParameter } from './parameters.ts'

// A deletion removes the evidence of what Kubernetes has created for a cluster, and all that a sweep searches for. The record keeps both.

/** The ids of resources without our tag that a deletion has proven to be the cluster's. */
export interface DeletionRecord {
  readonly ids: readonly string[]
  /** The parameters that hold them; none if there is no record. */
  readonly parts: readonly Leftover[]
}

export const NO_RECORD: DeletionRecord = { ids: [], parts: [] }

// A part without this prefix proves nothing.
const PROVEN = 'proven-'

const partSchema = z.array(z.string())

// A parameter holds 4 kB, and the ARN of a load balancer has up to 140 characters.
const IDS_PER_PART = 25

/** The deletion was due when it began, so the next sweep may finish it. */
const tagsOf = (cluster: string, time: number): Tags => ({
  [tagKeys.cluster]: cluster,
  [tagKeys.expiresAt]: timeTag(time),
})

/** A part that can't be parsed proves nothing, and is deleted with the others. */
export async function readDeletionRecord(client: SSMClient, cluster: string): Promise<DeletionRecord> {
  const pages = paginateGetParametersByPath({ client }, { Path: names.deletionRecord(cluster) })
  const found = await allPages(pages, 'Parameters')
  const proven = found.filter(({ Name }) => Name?.startsWith(`${names.deletionRecord(cluster)}/${PROVEN}`))
  return {
    ids: proven.flatMap(({ Value = '' }) => partSchema.safeParse(parseJson(Value)).data ?? []),
    parts: found.map(({ Name: id = '', LastModifiedDate }) => ({
      id,
      name: id,
      tags: tagsOf(cluster, LastModifiedDate?.getTime() ?? 0),
    })),
  }
}

/**
 * Adds ids to a cluster's record, and creates the record even without any.
 * @param now in milliseconds since the epoch
 * @returns the names of all its parameters
 */
export async function extendDeletionRecord(
  aws: AwsClients,
  cluster: string,
  { record, ids, now }: { record: DeletionRecord; ids: readonly string[]; now: number },
): Promise<string[]> {
  const all = record.parts.map(({ id }) => id)
  const missing = ids.filter((id) => !record.ids.includes(id))
  const parts = all.length || missing.length ? batches(missing, IDS_PER_PART) : [[]]
  for (const [at, part] of parts.entries()) {
    const name = `${names.deletionRecord(cluster)}/${PROVEN}${now}-${at}`
    await createParameter(aws.ssm, {
      name,
      type: 'String',
      value: JSON.stringify(part),
      description: 'What Kubernetes created for an RKE2 cluster that is being deleted',
      tags: { ...(await findUserTags(aws, cluster)), ...tagsOf(cluster, now) },
    })
    all.push(name)
  }
  return all
}
