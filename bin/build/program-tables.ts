import * as z from 'zod'
import { commands } from '../../src/entry/cli/commands.ts'
import { exitCodes } from '../../src/entry/cli/exit-codes.ts'
import { inputGroups } from '../../src/entry/input-groups.ts'
import { describeLocalInput } from '../../src/features/local/decisions/local-settings.ts'
import { cluster } from '../../src/operations/up/definition.ts'
import { table } from '../../src/runtime/markdown-table.ts'
import { loadChecks } from '../../src/verify/checks/all-checks.ts'
import { loadDrills } from '../../src/verify/drills/all-drills.ts'
import { reportSchema } from '../../src/verify/report/report.ts'
import { inputRows } from './action-yml.ts'
import { code, inputTable } from './readme-tables.ts'

/** The commands of `rke2-action`, with examples. */
export const commandTable = (): string =>
  table(
    ['command', 'what it does', 'example'],
    commands.map(({ name, summary, examples }) => [
      code(name),
      summary,
      code(`rke2-action ${examples.at(-1)}`),
    ]),
  )

const MEANINGS: Readonly<Record<keyof typeof exitCodes, string>> = {
  done: 'Success.',
  failed: 'Failure. The last lines say why, and what to do.',
  usage: 'Unknown command or option, or invalid value. Nothing was changed.',
  notHighlyAvailable: 'The cluster is up, but not highly available.',
  cancelled: 'Interrupted by Ctrl-C or SIGTERM.',
}

export const exitCodeTable = (): string =>
  table(
    ['exit code', 'meaning'],
    Object.entries(exitCodes).map(([name, number]) => [
      code(String(number)),
      MEANINGS[name as keyof typeof exitCodes],
    ]),
  )

export const checkTable = async (): Promise<string> =>
  table(
    ['check', 'what is true when it passes'],
    [...(await loadChecks()), ...(await loadDrills())].map(({ name, claim }) => [code(name), claim]),
  )

/** Fields of ha-report.json with their types, lists and objects opened. */
export const reportFields = (): string =>
  table(['field', 'type', 'meaning'], fieldsOf(z.toJSONSchema(reportSchema)))

type Schema = z.core.JSONSchema.JSONSchema

function fieldsOf({ properties = {}, required = [] }: Schema, prefix = ''): string[][] {
  return Object.entries(properties).flatMap(([name, property]) => {
    const schema = property as Schema
    const items = schema.items as Schema | undefined
    const path = `${prefix}${name}${items ? '[]' : ''}`
    const optional = required.includes(name) ? '' : ', optional'
    const row = [code(path), `${typeOf(items ?? schema)}${optional}`, schema.description ?? '']
    return items?.properties ? [row, ...fieldsOf(items, `${path}.`)] : [row]
  })
}

const typeOf = (schema: Schema): string =>
  (schema.enum ?? (schema.const === undefined ? undefined : [schema.const]))
    ?.map((value) => code(String(value)))
    .join(', ') ?? String(schema.type)

/** A table for each group of inputs of the root action. Inputs without a group come last. */
export function groupedInputs(): string {
  const rows = inputRows(cluster.inputs)
  const grouped = Object.values(inputGroups).flat()
  const groups = {
    ...inputGroups,
    Other: rows.map(({ name }) => name).filter((name) => !grouped.includes(name)),
  }
  return Object.entries(groups)
    .map(
      ([title, names]) => [title, names.flatMap((name) => rows.filter((row) => row.name === name))] as const,
    )
    .filter(([, members]) => members.length)
    .map(
      ([title, members]) =>
        `### ${title}\n\n${inputTable(members, members.some(({ name }) => describeLocalInput(name)) ? describeLocalInput : undefined)}`,
    )
    .join('\n\n')
}
