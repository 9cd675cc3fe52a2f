import { isDeepStrictEqual } from 'node:util'
import { cluster } from '../../src/actions/cluster/definition.ts'
import { verifyHa } from '../../src/actions/verify-ha/definition.ts'
import { inputGroups } from '../../src/entry/input-groups.ts'
import { compact } from '../../src/runtime/compact.ts'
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

export const inputTable = (rows: readonly InputRow[]): string =>
  table(
    ['input', 'meaning', 'default'],
    rows.map((row) => {
      // A default that depends on other inputs is the end of the description, and is more exact than the schema's.
      const [meaning = '', described] = row.description.split(' Default: ')
      const words = meaning.split(/[^\w-]+/)
      const areNamed = row.choices.every((choice) => words.includes(choice))
      const choices = areNamed ? '' : ` One of ${row.choices.map(code).join(', ')}.`
      const fallback = described ? prose(described.replace(/\.$/, '')) : row.default && code(row.default)
      return [code(row.name), prose(meaning + choices), row.required ? '**required**' : (fallback ?? '')]
    }),
  )

export const outputTable = (outputs: ActionDefinition['outputs']): string =>
  table(
    ['output', 'content'],
    Object.entries(outputs).map(([name, description]) => [code(name), prose(String(description))]),
  )

const INPUTS_PAGE = '../../docs/inputs.md'

const listOf = (names: readonly string[]) => names.map(code).join(', ')

/** A group of docs/inputs.md is linked as a whole if an action lacks at most one in this many of its inputs. */
const MOSTLY = 4

/** Names the inputs that docs/inputs.md describes. */
function linkedInputs(names: readonly string[], own: readonly string[]): string {
  const groups = Object.entries(inputGroups)
    .map(([title, members]) => ({ title, members, missing: members.filter((one) => !names.includes(one)) }))
    .filter(({ members, missing }) => members.length > MOSTLY && missing.length * MOSTLY <= members.length)
  const singles = names.filter((name) => !groups.some(({ members }) => members.includes(name)))
  const items = groups.map(({ title, missing }) => {
    const link = `[${title}](${INPUTS_PAGE}#${title.toLowerCase().replaceAll(' ', '-')})`
    // The table above has the action's own description of the others.
    const lacking = missing.filter((name) => !own.includes(name))
    return `- the section ${link}${lacking.length ? `, without ${listOf(lacking)}` : ''}`
  })
  const lead = `It accepts these [inputs of the root action](${INPUTS_PAGE}#inputs):`
  if (!groups.length) return `${lead} ${listOf(singles)}.`
  return [lead, '', ...(singles.length ? [`- ${listOf(singles)}`] : []), ...items].join('\n')
}

function inputsPart(action: ActionDefinition): string[] {
  const ofRoot = inputRows(cluster.inputs)
  const rows = inputRows(action.inputs)
  const linked = rows.filter((row) => ofRoot.some((one) => isDeepStrictEqual(one, row)))
  const own = rows.filter((row) => !linked.includes(row))
  return compact([
    own.length && inputTable(own),
    linked.length &&
      linkedInputs(
        linked.map(({ name }) => name),
        own.map(({ name }) => name),
      ),
  ])
}

/** The actions whose outputs are described for all others. The first that has an output counts. */
const OUTPUT_PAGES: readonly { action: ActionDefinition; link: string }[] = [
  { action: cluster, link: `[the root action](${INPUTS_PAGE}#outputs)` },
  { action: verifyHa, link: '[verify-ha](../verify-ha/README.md#outputs)' },
]

function outputsPart({ id, outputs }: ActionDefinition): string[] {
  const pages = OUTPUT_PAGES.filter(({ action }) => action.id !== id)
  const pageOf = (name: string) => pages.find(({ action }) => action.outputs[name] === outputs[name])
  const own = Object.entries(outputs).filter(([name]) => !pageOf(name))
  return compact([
    own.length && outputTable(Object.fromEntries(own)),
    ...pages.map((page) => {
      const names = Object.keys(outputs).filter((name) => pageOf(name) === page)
      return names.length && `As in ${page.link}: ${listOf(names)}.`
    }),
  ])
}

/** An action's inputs and outputs in Markdown. Those that another page describes are only named, with a link. */
export const readmeTables = (action: ActionDefinition): string =>
  [
    '### Inputs',
    inputsPart(action).join('\n\n') || 'None.',
    '### Outputs',
    outputsPart(action).join('\n\n') || 'None.',
  ].join('\n\n')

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
