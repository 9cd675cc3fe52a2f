import { quote } from '../../platform/nodes/quote.ts'
import type { StepName, Wording } from '../../runtime/next-step.ts'
import { typedCommand } from './typed-command.ts'

/** The commands that do the same as the actions. */
const COMMANDS: Readonly<Record<StepName, string>> = {
  cluster: 'up',
  'provision-nodes': 'up',
  'bootstrap-first-server': 'up',
  'join-servers': 'up',
  'join-agents': 'up',
  'install-cilium': 'up',
  'verify-ha': 'verify',
  upgrade: 'upgrade',
  scale: 'scale',
  kubeconfig: 'kubeconfig',
  recover: 'recover',
  teardown: 'down',
  sweep: 'sweep',
  plan: 'plan',
  list: 'list',
  'load-images': 'load',
  backup: 'backup',
  save: 'save',
  'node-logs': 'logs',
  exec: 'exec',
  'invite-machines': 'invite',
  'bake-image': 'bake-image',
}
const LOCAL = 'local'
/** Its machines are gone with it, unless it keeps them. */
const LOCAL_KEPT = 'local --keep'
const WITHOUT_CLUSTER = ['list', 'sweep', 'bake-image', LOCAL, LOCAL_KEPT]

const localCommand = (name: StepName) => (name === 'node-logs' || name === 'exec' ? LOCAL_KEPT : LOCAL)

/** In quotes only if a shell needs them. */
export const shellWord = (text: string): string => (/^[\w./:@=,+-]+$/.test(text) ? text : quote(text))

const option = (name: string, value: string | number | boolean) =>
  typeof value === 'boolean' ? `--${name}${value ? '' : '=false'}` : `--${name} ${shellWord(`${value}`)}`

/** Names commands as the reader can type them: `rke2-action down pr-42`. All that `local` does is one command. */
export const commandWording = (
  command: string,
  cluster: string | undefined,
  typed: (args: string) => string = typedCommand,
): Wording => ({
  steps: (names, settings) => {
    const options = Object.entries(settings).map(([name, value]) => option(name, value))
    const commands = [
      ...new Set(names.map((name) => (command === LOCAL ? localCommand(name) : COMMANDS[name]))),
    ]
    return commands
      .map((name) =>
        typed([name, ...(WITHOUT_CLUSTER.includes(name) ? [] : [cluster ?? 'NAME']), ...options].join(' ')),
      )
      .join(', then ')
  },
  setting: option,
  thisStep: 'the same command',
  input: 'option',
})
