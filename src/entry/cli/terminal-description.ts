/** Inputs that work differently on the command line, where the user's command takes the place of a job. */
const OWN: Readonly<Record<string, string>> = {
  teardown:
    'When to delete the cluster at the end of this run. on-failure deletes a new cluster if the run or your command fails or is cancelled, unless hold-on-failure keeps it.',
  'hold-on-failure':
    'If the run fails, keep the cluster at least this long for debugging, and print how to open a shell. With teardown, a failure of your command counts too. Ctrl-C keeps nothing.',
  'wait-for':
    'When your command starts. verified: after the checks. nodes: once all nodes are ready; the checks continue in the background, and can still fail the run. nodes excludes drills.',
}

const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/\binvite-machines/g, 'invite'],
  [/\blogs and diagnose\b/g, 'logs'],
  [/\binput(s?)\b/g, 'option$1'],
  [/\bRUNNER_TEMP\b/g, 'a temporary directory'],
]

// Case-sensitive, because "Job" means the Kubernetes object.
const OF_GITHUB = /\b(job|step)s?\b/

export const sentencesOf = (text: string): string[] => text.split(/(?<=\.) /)

/** The description of an input for the command line. It leaves out the sentences about jobs and steps. */
export function terminalDescription(name: string, description: string): string {
  const translated = PHRASES.reduce(
    (text, [phrase, own]) => text.replace(phrase, own),
    OWN[name] ?? description,
  )
  const sentences = sentencesOf(translated)
  return sentences.filter((sentence, at) => at === 0 || !OF_GITHUB.test(sentence)).join(' ')
}
