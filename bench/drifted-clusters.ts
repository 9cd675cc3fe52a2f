import { type Case, casesOf, checkDrift } from '../test/sequences/drift/check-drift.ts'
import { CLUSTERS } from '../test/sequences/drift/clusters.ts'
import { loadProgram } from '../test/simulator/process/load-program.ts'

const nameOf = ({ cluster, drift, command }: Case) => `${cluster} | ${drift} | ${command}`

/** Plays the cases whose name matches, and prints each violation. */
export async function playDrifts({
  source,
  clusters,
  only,
  log,
}: {
  source: string
  clusters: RegExp
  only: RegExp
  log: boolean
}) {
  const program = await loadProgram(source)
  const counts = { cases: 0, failed: 0 }
  for (const cluster of CLUSTERS.filter((name) => clusters.test(name)))
    for (const one of (await casesOf(cluster, program)).filter((each) => only.test(nameOf(each)))) {
      const { violations, text, exitCodes } = await checkDrift(one, program)
      counts.cases++
      counts.failed += Number(violations.length > 0)
      if (log) console.error(`${nameOf(one)}: exit ${exitCodes}\n${text}`)
      for (const [rule, facts] of violations)
        console.error(`✗ ${nameOf(one)}: ${rule}: ${facts.slice(0, 200)}`)
    }
  return counts
}
