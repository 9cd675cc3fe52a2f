import { lineOf } from '../../simulator/command-line.ts'
import { isChange } from '../../simulator/play.ts'
import { type Invariant, launchedIn, own, type Turn } from './turn.ts'

const FLAGS = 'restart|dry-run|protect|only-own|keep-existing|import'
const VALUE = `(?:'[^']*'|[\\w/@=+-](?:[\\w./:@=,+-]*[\\w/])?)`
const OPTION = `--(?:(?:${FLAGS})(?:=\\w+)?(?![\\w-])|[\\w-]+[ =]${VALUE})`
const COMMAND = new RegExp(
  `rke2-action ((?:(?:sweep|list|bake-image)|(?:up|down|scale|upgrade|backup|save|recover|verify|kubeconfig|logs|plan) [a-z][\\w-]*)(?: ${OPTION})*)( (?:once |again )?with )?`,
  'g',
)

/** The commands that a message recommends, as lines. Those with a gap for the user to fill are left out. */
export const adviceIn = (text: string): string[] =>
  [...new Set([...text.matchAll(COMMAND)].flatMap(([, line = '', gap]) => (gap ? [] : line)))]
    .filter((line) => !/[ /][A-Z]{3,}\b/.test(line))
    .map((line) => (line.startsWith('kubeconfig') ? `${line} -- true` : line))

const withoutPlace = (line: string) => line.replaceAll(/ --(aws-region|as-of)[ =]\S+/g, '')

/** The same without the region and the time that tie a command to one cluster, for comparisons. */
export const bareAdviceIn = (text: string): string[] => adviceIn(text).map(withoutPlace)

/** Every command that a message recommends can be run. What it destroys is for the other invariants. */
export const adviceWorks: Invariant = function* (turn) {
  const { result, line, operation, isRecommended, earlier } = turn
  const advice = bareAdviceIn(result.text)
  const typed = withoutPlace(lineOf(line))
  const machines = own(turn, turn.after)
  const hasFailed = result.exitCode !== 0 && !result.interruptedAt
  const isUntouched =
    !launchedIn(turn).length && machines.length > 0 && machines.every(({ isReady }) => isReady)
  const isRefused = hasFailed && !line.program && result.exitCode === 1 && isUntouched
  if (
    isRefused &&
    earlier[line.cluster ?? '']?.worked &&
    operation !== 'down' &&
    advice.includes(`down ${line.cluster}`)
  )
    yield [`a refused ${operation} recommends deleting a cluster that works`, `down ${line.cluster}`]
  if (!isRecommended || !hasFailed) return
  const error =
    result.text
      .trim()
      .split('\n')
      .findLast((_, at, all) => all[at + 1]?.startsWith('→')) ?? ''
  // A refusal is fine if it leads on, as long as the way is not the same command.
  const hasGap = [...result.text.matchAll(COMMAND)].some(([, , gap]) => gap)
  const leadsOn = hasGap || advice.some((one) => one !== typed && !/^(down|logs) /.test(one))
  const isRefusal = result.exitCode === 2 || (result.exitCode === 1 && isUntouched && !leadsOn)
  if (isRefusal || (result.exitCode === 1 && advice.includes(typed) && !leadsOn))
    yield [`the recommended ${operation} can’t be run`, error]
}

// `--ttl 4h` and `--isolate=false` on the command line, and `ttl: 4h` in a workflow.
const SETTING = /(?:\b(?:[Ss]et|such as|with|add|size:)) (?:--([\w-]+)[ =]|([\w-]+): )([\w/:-]*\w)/
const ROOT_ACTION = /[Rr]un the root action with ([\w-]+: \w+(?: and [\w-]+: \w+)*)[.,]/

/** The line that a refusal advises: a whole command, or else the refused one with the setting that it names. Undefined if the user has to choose. */
export function adviceOfRefusal({ line, result }: Turn): string | undefined {
  const [{ hint = '' } = {}] = result.errors
  if (result.exitCode !== 1 || result.interruptedAt || result.calls.some(changesCluster)) return undefined
  const [command] = adviceIn(hint).filter((one) => !one.startsWith('down '))
  if (command) return command
  const [, inputs] = ROOT_ACTION.exec(hint) ?? []
  if (inputs && line.command !== 'cluster') {
    const options = Object.fromEntries(inputs.split(' and ').map((one) => one.split(': ')))
    return lineOf({ ...line, command: 'cluster', options })
  }
  const [, option, input, value] = SETTING.exec(hint) ?? []
  if (!value || /[A-Z]{3}/.test(value)) return undefined
  return lineOf({ ...line, options: { ...line.options, [option ?? input]: value } })
}

/** A refused run still takes its lease. */
const changesCluster = (call: string) => isChange(call) && !/Parameters?$/.test(call)
