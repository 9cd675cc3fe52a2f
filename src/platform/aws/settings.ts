import type { SSMClient } from '@aws-sdk/client-ssm'
import * as z from 'zod'
import { mayLackNewer, newerPart, withNewer } from '../../compat/decisions/newer-settings.ts'
import { names } from '../../decisions/state/names.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { type Parts, readParts, writeParts } from './parameter-parts.ts'

/** Undefined also if a part was deleted, or a writer without drafts was killed between two parts. */
async function readJson(ssm: SSMClient, path: string): Promise<string | undefined> {
  const text = await readParts(ssm, path)
  return z.looseObject({}).safeParse(parseJson(text ?? '')).success ? text : undefined
}

/** The stored settings of a cluster; undefined if it has none, or they are damaged. */
export async function readSettings(ssm: SSMClient, cluster: string): Promise<string | undefined> {
  const text = await readJson(ssm, names.settings(cluster))
  if (text === undefined || !mayLackNewer(text)) return text
  const newer = await readJson(ssm, names.newerSettings(cluster))
  return newer === undefined ? text : withNewer(text, newer)
}

export async function writeSettings(ssm: SSMClient, cluster: string, settings: Parts): Promise<void> {
  const path = names.newerSettings(cluster)
  const text = newerPart(settings.text)
  if (text !== ((await readParts(ssm, path))?.trim() ?? '{}'))
    await writeParts(ssm, path, { ...settings, text })
  await writeParts(ssm, names.settings(cluster), settings)
}
