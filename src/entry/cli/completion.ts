import { UserError } from '../../runtime/errors.ts'
import type { Command } from './commands.ts'
import { globalOptions, optionsOf } from './options.ts'

const flagsOf = (command: Command) =>
  [...optionsOf(command.inputs), ...globalOptions].map(({ name }) => `--${name}`).join(' ')

const bash = (commands: readonly Command[]) => `_rke2_action() {
  local words
  case "\${COMP_WORDS[1]}" in
${commands.map((command) => `    ${command.name}) words='${flagsOf(command)}' ;;`).join('\n')}
    *) words='${commands.map(({ name }) => name).join(' ')} completion' ;;
  esac
  [ "$COMP_CWORD" -eq 1 ] && words='${commands.map(({ name }) => name).join(' ')} completion'
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _rke2_action rke2-action
`

// zsh can load bash completions.
const zsh = (commands: readonly Command[]) => `autoload -U +X bashcompinit && bashcompinit\n${bash(commands)}`

const quote = (text: string) => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`

const fish = (commands: readonly Command[]) =>
  `complete -c rke2-action -n __fish_use_subcommand -f -a completion
${commands
  .flatMap((command) => [
    `complete -c rke2-action -n __fish_use_subcommand -f -a ${command.name} -d ${quote(command.summary)}`,
    ...optionsOf(command.inputs).map(
      ({ name, choices, isSwitch, bare }) =>
        `complete -c rke2-action -n '__fish_seen_subcommand_from ${command.name}' -l ${name}${isSwitch || bare !== undefined ? '' : ' -r'}${choices.length ? ` -f -a '${choices.join(' ')}'` : ''}`,
    ),
  ])
  .join('\n')}
`

const SHELLS = { bash, zsh, fish }

/** The completion script for a shell: `source <(rke2-action completion bash)`. @throws UserError for an unsupported shell */
export function completion(shell: string | undefined, commands: readonly Command[]): string {
  if (shell !== undefined && shell in SHELLS) return SHELLS[shell as keyof typeof SHELLS](commands)
  throw new UserError(`completion: choose a shell: ${Object.keys(SHELLS).join(', ')}`, {
    code: 'unknown-shell',
    hint: 'For bash: echo "source <(rke2-action completion bash)" >> ~/.bashrc',
  })
}
