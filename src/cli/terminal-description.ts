/** Inputs that work differently on the command line, where the user's command takes the place of a job. */
const OWN: Readonly<Record<string, string>> = {
  teardown:
    'Whether to delete the cluster when this run ends. With on-failure, a new cluster is deleted if the run or your command fails or is cancelled, unless hold-on-failure keeps it.',
  'hold-on-failure':
    'If the run fails, keep the cluster for at least this long for debugging, and print how to reach its machines. With teardown this also applies if your command fails. Ctrl-C keeps nothing.',
  'wait-for':
    'When your command starts. verified: after the verification. nodes: as soon as all nodes are ready. The checks then run beside your command, and the run fails unless they pass. Can’t be combined with drills.',
}

const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/the next steps( of the job)? reach/g, 'your command reaches'],
  [/(the|your) (next|later) steps( of the job)?/g, 'your command'],
  [/\b([Tt]h(?:e|is)|failed) (?:job|step)\b/g, '$1 run'],
  [/\bthe steps\b/g, 'the plan'],
  [/\bthe action invite-machines|\binvite-machines/g, 'invite'],
  [/\b([Tt])he action\b/g, '$1his program'],
  [/\binput(s?)\b/g, 'option$1'],
  [/\bRUNNER_TEMP\b/g, 'a temporary directory'],
  [/, which configure-aws-credentials sets/g, ''],
]

// Kubernetes has jobs too.
const OF_GITHUB = /(?<!install )\b(job|step)s?\b|configure-aws-credentials|GITHUB_/i

export const sentencesOf = (text: string): string[] => text.split(/(?<=\.) /)

/** The description of an input for the command line. It leaves out the sentences that are still about jobs and steps after the translation. */
export function terminalDescription(name: string, description: string): string {
  const translated = PHRASES.reduce(
    (text, [phrase, own]) => text.replace(phrase, own),
    OWN[name] ?? description,
  )
  const sentences = sentencesOf(translated)
  return sentences.filter((sentence, at) => at === 0 || !OF_GITHUB.test(sentence)).join(' ')
}
