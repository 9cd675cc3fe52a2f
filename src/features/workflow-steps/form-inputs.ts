import { readFileSync } from 'node:fs'
import * as z from 'zod'
import type { Env } from '../../platform/github/job-store.ts'
import { attempt } from '../../runtime/attempt.ts'
import { parseJson } from '../../runtime/parse-json.ts'

const payload = z.object({ inputs: z.record(z.string(), z.unknown()) })

/** The fields of the form that has started this run with `workflow_dispatch`. Empty for other events. Never throws. */
export function readFormInputs({
  GITHUB_EVENT_NAME: event,
  GITHUB_EVENT_PATH: path = '',
}: Env): Readonly<Record<string, unknown>> {
  if (event !== 'workflow_dispatch') return {}
  return attempt(() => payload.parse(parseJson(readFileSync(path, 'utf8'))).inputs) ?? {}
}
