import { parseLine } from '../../simulator/command-line.ts'
import { isChange, type Play, type Result } from '../../simulator/play.ts'
import type { Violation } from '../invariants/turn.ts'
import { CRASH } from '../invariants/work-done.ts'
import type { Together } from '../sequence.ts'
import { brokenParts } from './broken-parts.ts'

/** The second command runs while the first has made some of its changes. Only one of them may work on the cluster. */
export async function checkTogether(user: Play, { together: [first, second], at }: Together) {
  const withData = () => user.machines('shop').filter(({ hasData }) => hasData).length
  const [before, broken] = [withData(), brokenParts(user.account, 'shop')]
  let other: Result | undefined
  const signal = async () => {
    other = await user.run(second)
  }
  const own = await user.run(first, { signal, at })
  const text = `${own.text}${other?.text ?? ''}`
  const violations: Violation[] = CRASH.test(text) ? [['two commands at once have crashed', '']] : []
  // The first one's last change deletes its lease, which may be idle by then.
  const isAmid = own.calls.slice(own.suspendedAfter).filter(isChange).length > 1
  // A sweep works on other clusters.
  if (other?.exitCode === 0 && isAmid && ![first, second].includes('sweep'))
    violations.push(['two commands have worked at once', ''])
  const isDeleted = [[first, own] as const, [second, other] as const].some(
    ([line, result]) => parseLine(line).command === 'down' && result?.exitCode === 0,
  )
  const newly = brokenParts(user.account, 'shop').filter((part) => !broken.includes(part))
  if (!isDeleted && (withData() < before || newly.length))
    violations.push(['two commands at once have broken the cluster', newly.join('; ')])
  return { violations, text, hasMet: other !== undefined }
}
