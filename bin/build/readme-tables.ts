import type { ActionDefinition } from '../../src/runtime/define-action.ts'
import { table } from '../../src/runtime/markdown-table.ts'
import { type InputRow, inputRows } from './action-yml.ts'

export const code = (text: string) => `\`${text}\``

/** Text with code in it, in which `<version>` is no HTML. */
export const prose = (text: string) =>
  text
    .split('`')
    .map((part, at) => (at % 2 ? part : part.replaceAll('<', '&lt;')))
    .join('`')

/** @param onLocalCloud gives the cell of a column for `cloud: local` */
export const inputTable = (rows: readonly InputRow[], onLocalCloud?: (input: string) => string): string =>
  table(
    ['input', 'meaning', 'default', ...(onLocalCloud ? ['`cloud: local`'] : [])],
    rows.map((row) => {
      const words = row.description.split(/[^\w-]+/)
      const areNamed = row.choices.every((choice) => words.includes(choice))
      const choices = areNamed ? '' : ` One of ${row.choices.map(code).join(', ')}.`
      return [
        code(row.name),
        prose(row.description + choices),
        row.required ? '**required**' : defaultOf(row),
        ...(onLocalCloud ? [onLocalCloud(row.name)] : []),
      ]
    }),
  )

const defaultOf = ({ default: fallback }: InputRow) => (fallback ? code(fallback) : '')

export const outputTable = (outputs: ActionDefinition['outputs']): string =>
  table(
    ['output', 'content'],
    Object.entries(outputs).map(([name, description]) => [code(name), prose(String(description))]),
  )

/** With more inputs than this, an action's README links to docs/inputs.md for those that it shares with the root action. */
const MANY = 20

/** Markdown tables of an action's inputs and outputs. `shared` are the inputs of the root action. */
export function readmeTables(action: ActionDefinition, shared: readonly InputRow[] = []): string {
  const rows = inputRows(action.inputs)
  const isShared = (row: InputRow) => shared.some((one) => JSON.stringify(one) === JSON.stringify(row))
  const linked = rows.length > MANY ? rows.filter((row) => isShared(row) && !row.required) : []
  const own = rows.filter((row) => !linked.includes(row))
  const names = linked.map(({ name }) => code(name)).join(', ')
  const link = `${own.length ? 'Also these, which' : 'These'} mean the same as [in the root action](../../docs/inputs.md): ${names}.`
  const inputs = [...(own.length ? [inputTable(own)] : []), ...(linked.length ? [link] : [])]
  return [
    '### Inputs',
    '',
    inputs.join('\n\n') || 'None.',
    '',
    '### Outputs',
    '',
    Object.keys(action.outputs).length ? outputTable(action.outputs) : 'None.',
  ].join('\n')
}

const startOf = (what: string) => `<!-- generated: ${what} -->`
const END = '<!-- /generated -->'

/**
 * Replaces the generated part `what` of a page. A page may have several such parts.
 * @throws Error if the page has no marks for it
 */
export function withTables(page: string, tables: string, file: string, what = 'inputs and outputs'): string {
  const mark = startOf(what)
  const start = page.indexOf(mark)
  const end = page.indexOf(END, start)
  if (start < 0 || end < 0) throw new Error(`${file} needs the marks ${mark} and ${END}`)
  return `${page.slice(0, start + mark.length)}\n\n${tables}\n\n${page.slice(end)}`
}

/** The README of a new action, for its author to extend. */
export const firstReadme = ({ id, description }: ActionDefinition): string =>
  `# ${id}\n\n${description}\n\n${startOf('inputs and outputs')}\n${END}\n`
