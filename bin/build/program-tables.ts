import { cluster } from '../../src/actions/cluster/definition.ts'
import { loadChecks } from '../../src/actions/verify-ha/checks/all-checks.ts'
import { commands } from '../../src/entry/cli/commands.ts'
import { exitCodes } from '../../src/entry/cli/exit-codes.ts'
import { sentencesOf } from '../../src/entry/cli/terminal-description.ts'
import { inputGroups, mainInputs } from '../../src/entry/input-groups.ts'
import { loadDrills } from '../../src/features/drills/all-drills.ts'
import { describeLocalInput } from '../../src/features/local/local-settings.ts'
import { distinct } from '../../src/runtime/distinct.ts'
import { table } from '../../src/runtime/markdown-table.ts'
import { type InputRow, inputRows } from './action-yml.ts'
import { code, inputTable } from './readme-tables.ts'

/** The commands of `rke2-action`, with examples. */
export const commandTable = (): string =>
  table(
    ['example', 'what the command does'],
    commands.map(({ summary, examples }) => [code(`rke2-action ${examples.at(-1)}`), summary]),
  )

const MEANINGS: Readonly<Record<keyof typeof exitCodes, string>> = {
  done: 'Success.',
  failed: 'Failure. The last lines say why.',
  usage: 'Unknown command or option, or invalid value. Nothing was changed.',
  notHighlyAvailable: 'The cluster failed its verification.',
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

/** A table for each group of inputs of the root action. Inputs without a group follow, and then what `cloud: local` changes. */
export function groupedInputs(): string {
  const rows = inputRows(cluster.inputs)
  const grouped = Object.values(inputGroups).flat()
  const groups = {
    ...inputGroups,
    Other: rows.map(({ name }) => name).filter((name) => !grouped.includes(name)),
  }
  const tables = Object.entries(groups)
    .map(
      ([title, names]) => [title, names.flatMap((name) => rows.filter((row) => row.name === name))] as const,
    )
    .filter(([, members]) => members.length)
    .map(([title, members]) => `### ${title}\n\n${inputTable(members)}`)
  return [
    mainInputTable(rows),
    ...tables,
    `### Differences on the runner\n\n${localDifferences(grouped)}`,
  ].join('\n\n')
}

/** The main inputs in one sentence each. Each name links to the group that describes it in full. */
function mainInputTable(rows: readonly InputRow[]): string {
  const lines = mainInputs.map((name) => {
    const [title = ''] = Object.entries(inputGroups).find(([, names]) => names.includes(name)) ?? []
    const [summary = ''] = sentencesOf(rows.find((row) => row.name === name)?.description ?? '')
    return [`[${code(name)}](#${title.toLowerCase().replaceAll(' ', '-')})`, summary]
  })
  return `### Start with these\n\n${table(['input', 'meaning'], lines)}`
}

/** How `cloud: local` treats these inputs. Those that it treats alike share a row. */
function localDifferences(names: readonly string[]): string {
  const differences = distinct(names.map(describeLocalInput)).filter(Boolean)
  const namesWith = (difference: string) => names.filter((name) => describeLocalInput(name) === difference)
  return table(
    ['input', 'with `cloud: local`'],
    differences.map((difference) => [namesWith(difference).map(code).join(', '), difference]),
  )
}
