import * as z from 'zod'
import { reportSchema } from '../../src/actions/verify-ha/report/report.ts'
import { table } from '../../src/runtime/markdown-table.ts'
import { code } from './readme-tables.ts'

type Schema = z.core.JSONSchema.JSONSchema

/** The fields of ha-report.json and of its findings. Deeper fields are only named, because the schema describes them. */
export function reportFieldTables(): string {
  const report: Schema = z.toJSONSchema(reportSchema)
  const finding = itemOf(report.properties?.['findings'] as Schema)
  return `${fieldTable(report, finding)}\n\n### Fields of a finding\n\n${fieldTable(finding)}`
}

/** @param separate an object that has a table of its own */
function fieldTable({ properties = {}, required = [] }: Schema, separate?: Schema): string {
  const rows = Object.entries(properties).map(([name, property]) => {
    const field = property as Schema
    const item = itemOf(field)
    const type = item === separate ? '[finding](#fields-of-a-finding)' : typeOf(item)
    return [
      code(`${name}${field.items ? '[]' : ''}`),
      required.includes(name) ? type : `${type}, optional`,
      field.description ?? '',
    ]
  })
  return table(['field', 'type', 'meaning'], rows)
}

/** The schema of a list's items, or of a single value. */
const itemOf = (field: Schema): Schema => (field.items as Schema | undefined) ?? field

function typeOf(schema: Schema): string {
  if (schema.properties) return code(`{${Object.keys(schema.properties).join(', ')}}`)
  const values = schema.enum ?? (schema.const === undefined ? undefined : [schema.const])
  return values?.map((value) => code(String(value))).join(', ') ?? String(schema.type)
}
