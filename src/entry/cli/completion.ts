import { UserError } from '../../runtime/errors.ts'
import type { Command } from './commands.ts'
import { globalOptions, type Option, optionsOf } from './options.ts'

const flagsOf = (command: Command) =>
  [...optionsOf(command.inputs), ...globalOptions].map(({ name }) => `--${name}`).join(' ')

function bash(commands: readonly Command[]): string {
  const cases = commands.map((command) => `    ${command.name}) words='${flagsOf(command)}' ;;`)
  const commandNames = commands.map(({ name }) => name).join(' ')
  return `_rke2_action() {
  local words
  case "\${COMP_WORDS[1]}" in
${cases.join('\n')}
    *) words='${commandNames} completion' ;;
  esac
  [ "$COMP_CWORD" -eq 1 ] && words='${commandNames} completion'
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _rke2_action rke2-action
`
}

// zsh can load bash completions.
const zsh = (commands: readonly Command[]) => `autoload -U +X bashcompinit && bashcompinit\n${bash(commands)}`

const quote = (text: string) => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`

function fishOption(command: Command, { name, choices, isSwitch, bare }: Option): string {
  const requiresValue = isSwitch || bare !== undefined ? '' : ' -r'
  const values = choices.length ? ` -f -a '${choices.join(' ')}'` : ''
  return `complete -c rke2-action -n '__fish_seen_subcommand_from ${command.name}' -l ${name}${requiresValue}${values}`
}

function fish(commands: readonly Command[]): string {
  const lines = commands.flatMap((command) => [
    `complete -c rke2-action -n __fish_use_subcommand -f -a ${command.name} -d ${quote(command.summary)}`,
    ...optionsOf(command.inputs).map((option) => fishOption(command, option)),
  ])
  return `complete -c rke2-action -n __fish_use_subcommand -f -a completion\n${lines.join('\n')}\n`
}

const SHELLS = { bash, zsh, fish }

/** The completion script for a shell: `source <(rke2-action completion bash)`. @throws UserError for an unsupported shell */
export function completion(shell: string | undefined, commands: readonly Command[]): string {
  if (shell !== undefined && Object.hasOwn(SHELLS, shell))
    return SHELLS[shell as keyof typeof SHELLS](commands)
  throw new UserError(`completion: choose a shell: ${Object.keys(SHELLS).join(', ')}`, {
    code: 'unknown-shell',
    hint: 'For bash: echo "source <(rke2-action completion bash)" >> ~/.bashrc',
  })
}
