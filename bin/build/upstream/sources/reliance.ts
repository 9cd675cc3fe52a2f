export type Kind = 'message' | 'command' | 'key' | 'path'

/** RKE2 stands for its whole program, with k3s and the Helm controller, because code moves between these repositories. */
export type Project = 'RKE2' | 'containerd' | 'Cilium'

/** Something of another project on which our code relies. */
export interface Reliance {
  readonly project: Project
  readonly kind: Kind
  /** As our code has it. In a message, `…` stands for a variable part. */
  readonly ours: string
  /** What their source must contain, if it puts `ours` together from parts. */
  readonly theirs?: readonly (string | RegExp)[]
  /** The beginnings of the paths to search. Default: the whole project. */
  readonly within?: readonly string[]
  /** The first patch of each minor that has it, as `{ 33: 11 }`. `Infinity` if none does. Other minors always have it. */
  readonly since?: Readonly<Record<number, number>>
  /** For what only older releases have: the first patch of each minor without it. Other minors never have it. */
  readonly until?: Readonly<Record<number, number>>
}

/** The fixed parts of a message. Go joins wrapped errors with a colon. */
export const partsOf = (message: string): string[] =>
  message
    .split(/…|: /)
    .map((part) => part.trim())
    .filter(Boolean)

/** What the source must contain, each in any of the files that are searched. */
export function evidenceOf({ kind, ours, theirs }: Reliance): readonly (string | RegExp)[] {
  if (theirs) return theirs
  if (kind === 'message') return partsOf(ours)
  if (kind === 'key') return [ours]
  if (kind === 'path') return [new RegExp(`["/]${escapePattern(ours.split('/').at(-1) ?? '')}["/]`)]
  const [, ...words] = ours.split(' ')
  return words.map((word) => new RegExp(`"${word.replace(/^--/, '')}[", ]`))
}

const escapePattern = (text: string) => text.replaceAll('.', '\\.')

type Entry = string | Omit<Reliance, 'project' | 'kind'>

/** Fills in the project and the kind, so that the lists can be mostly plain text. */
export const reliancesOn = (
  project: Project,
  entries: Readonly<Record<Kind, readonly Entry[]>>,
): Reliance[] =>
  Object.entries(entries).flatMap(([kind, list]) =>
    list.map((entry) => ({
      project,
      kind: kind as Kind,
      ...(typeof entry === 'string' ? { ours: entry } : entry),
    })),
  )
