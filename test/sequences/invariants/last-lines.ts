import { type Invariant, own } from './turn.ts'

/** The last lines say what has happened. */
export const lastLines: Invariant = function* (turn) {
  const { line, result, after, expired } = turn
  const kept = new RegExp(
    `^${line.cluster} stays(?:, and costs money,)? (?:until (.{16}) UTC|as long as)`,
    'm',
  )
  const [said, until] = kept.exec(result.text) ?? []
  if (!said || [...expired.values()].some((at) => at >= result.startedAt)) return
  const ends = own(turn, after).map(({ endsAt }) => new Date(endsAt).toISOString().replace('T', ' '))
  if (!ends.length) yield ['the last lines say that a deleted cluster stays', said]
  else if (!ends.every((end) => end.startsWith(until ?? '9999')))
    yield ['the last lines name another end', `${said}, not ${ends[0]}`]
}
