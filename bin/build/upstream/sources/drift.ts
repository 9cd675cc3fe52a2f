import { KNOWN_MESSAGES } from '../../../../src/decisions/failures/causes.ts'
import { textsOf } from '../../texts-of-pattern.ts'
import { NOT_THEIRS } from './not-theirs.ts'
import { partsOf, type Reliance } from './reliance.ts'
import { type CodeFile, findMentions, type Mention, namesOf } from './scan-code.ts'

// Compares the lists with our own code, in both directions. It needs no source of theirs, so it is part of `npm test`.

/** What the code seems to rely on, and no list has. */
export const findUnlisted = (code: readonly CodeFile[], reliances: readonly Reliance[]): Mention[] =>
  findMentions(code).filter(
    (mention) =>
      !NOT_THEIRS.includes(mention.text) && !reliances.some((reliance) => covers(reliance, mention)),
  )

function covers({ kind, ours }: Reliance, mention: Mention): boolean {
  const { text } = mention
  // containerd names its directories after its plugins, so a name can be a key and a path.
  if (mention.kind === 'path') return kind !== 'message' && namesOf(ours).includes(text)
  if (mention.kind === 'key') return kind !== 'message' && ours === text
  if (kind !== mention.kind) return false
  return kind === 'message'
    ? ours.includes(text)
    : text.split(' ').every((word) => ours.split(' ').includes(word))
}

/** What a list has, and the code no longer uses. */
export function findUnused(code: readonly CodeFile[], reliances: readonly Reliance[]): Reliance[] {
  // Regular expressions have backslashes and alternatives in their texts.
  const texts = [
    ...code.map(({ text }) => text.replaceAll('\\', '')),
    ...KNOWN_MESSAGES.flatMap(({ pattern }) => textsOf(pattern)),
  ]
  const isUsed = (part: string) => texts.some((text) => text.includes(part))
  return reliances.filter((reliance) => !wordsOf(reliance).every(isUsed))
}

function wordsOf({ kind, ours }: Reliance): string[] {
  if (kind === 'message') return partsOf(ours)
  if (kind === 'command') return ours.split(' ')
  return kind === 'path' ? ours.split('/') : [ours]
}
