import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, parseAllDocuments } from 'yaml'
import * as z from 'zod'
import { DEFAULT_RELEASE } from '../../local-cloud/src/host/releases/known-releases.ts'
import { faultSettings } from '../../local-cloud/src/simulated-aws/fault-options.ts'
import {
  assertCiliumStarts,
  assertSettingsKnown,
} from '../../src/actions/provision-nodes/validate-for-version.ts'
import { reportSchema } from '../../src/actions/verify-ha/report/report.ts'
import { createLog } from '../../src/runtime/log.ts'
import { clusterSpec, validateSettings } from '../../src/settings/table/spec.ts'
import { OURS, root } from '../workflows/repositories.ts'
import { shellFaults } from './commands.ts'

/** Whether it is a workflow, which test/docs/language-service.test.ts validates. */
export const isWorkflow = (text: string) => /^ *(- )?(uses|run|jobs):/m.test(text)

const includes = z.object({
  include: z.tuple([z.object({ remote: z.string(), inputs: z.record(z.string(), z.string()) })]),
})

/** How GitLab would use our component. */
function componentFaults(text: string): string[] {
  const { remote, inputs } = includes.parse(parse(text)).include[0]
  const file = remote.replace(new RegExp(`^https://raw\\.githubusercontent\\.com/${OURS}/v[\\d.]+/`), '')
  const [header] = parseAllDocuments(readFileSync(join(root, file), 'utf8'))
  const known = z
    .record(z.string(), z.object({ default: z.string().optional() }))
    .parse(header?.toJS().spec.inputs)
  const missing = Object.keys(known).filter((name) => known[name]?.default === undefined && !(name in inputs))
  return [
    ...Object.keys(inputs)
      .filter((name) => !(name in known))
      .map((name) => `${name}: no such input`),
    ...missing.map((name) => `${name} is missing`),
    ...shellFaults(`rke2-action ${inputs['command']}`),
  ]
}

/** The fields of every Kubernetes object. */
const manifest = z.object({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.object({ name: z.string() }),
})

/** Validates YAML other than workflows: a `config` file, a manifest, a GitLab include, or faults of the local cloud. */
export function yamlFaults(text: string): string[] {
  if (/^include:/m.test(text)) return componentFaults(text)
  if (/^faults:/m.test(text)) return issuesOf(faultSettings, parse(text))
  if (/^apiVersion:/m.test(text)) return issuesOf(manifest, parse(text))
  return clusterFaults(text)
}

/** What keeps a new cluster with these settings from being created. Without `rke2-version` it gets today's default. */
function clusterFaults(text: string): string[] {
  const given = /^rke2-version:/m.test(text) ? {} : { 'rke2-version': DEFAULT_RELEASE }
  const parsed = clusterSpec({ 'cluster-name': 'x', ...given }, text)
  if ('faults' in parsed) return parsed.faults.map(({ input, message }) => `${input}: ${message}`)
  const { spec } = parsed
  try {
    assertSettingsKnown(spec, spec.rke2Version)
    assertCiliumStarts(
      { spec, log: createLog({ write: () => {}, mask: () => {} }, () => 0) },
      spec.rke2Version,
    )
    return []
  } catch (error) {
    return [(error as Error).message]
  }
}

/** Validates JSON, which must be an ha-report.json. */
export const jsonFaults = (text: string): string[] => issuesOf(reportSchema.strict(), JSON.parse(text))

const issuesOf = (schema: z.ZodType, value: unknown) =>
  schema.safeParse(value).error?.issues.map(({ path, message }) => `${path.join('.')}: ${message}`) ?? []

/** Validates an inline setting, such as `teardown: always`. Settings of other programs are ignored. */
export function settingFaults(code: string): string[] {
  const [, name, value = ''] = /^([a-z][a-z0-9-]+): (\S.*)$/.exec(code) ?? []
  if (!name || value.includes('…') || /[A-Z]{2,}/.test(value)) return []
  const { faults } = validateSettings({ 'cluster-name': 'x' }, code)
  return faults.filter(({ message }) => !message.startsWith('unknown key')).map(({ message }) => message)
}
