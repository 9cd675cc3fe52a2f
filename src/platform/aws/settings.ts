import type { SSMClient } from '@aws-sdk/client-ssm'
import * as z from 'zod'
import { names } from '../../decisions/state/names.ts'
import { withNewerSettings } from '../../migrations/newer-settings.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { type Parts, readParts, writeParts } from './parameter-parts.ts'

/** Undefined also if a part was deleted, or a writer without drafts was killed between two parts. */
async function readJson(ssm: SSMClient, path: string): Promise<string | undefined> {
  const text = await readParts(ssm, path)
  return z.looseObject({}).safeParse(parseJson(text ?? '')).success ? text : undefined
}

/** The stored settings of a cluster; undefined if it has none, or they are damaged. */
export async function readSettings(ssm: SSMClient, cluster: string): Promise<string | undefined> {
  const path = names.settings(cluster)
  const text = await readJson(ssm, path)
  return text && (await withNewerSettings(text, (folder) => readJson(ssm, `${path}/${folder}`)))
}

export const writeSettings = (ssm: SSMClient, cluster: string, settings: Parts): Promise<void> =>
  writeParts(ssm, names.settings(cluster), settings)
