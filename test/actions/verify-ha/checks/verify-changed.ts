import * as z from 'zod'
import { describeFailures } from '../../../../src/actions/verify-ha/report/conclusion.ts'
import { skippedGates } from '../../../../src/actions/verify-ha/report/gates.ts'
import { verifyWith } from '../../../../src/actions/verify-ha/verify-cluster.ts'
import { verifyInputs, verifyOptions } from '../../../../src/actions/verify-ha/verify-inputs.ts'
import { aContext, healthy } from './a-context.ts'

/** @param changes by script, or by `script node`: fields of the answer, or a function of the answer that returns them */
export async function verify(changes = {}, inputs = {}, more = {}) {
  const context = aContext((script, node) => {
    const answer = healthy(script, node)
    const change = changes[`${script.name} ${node.name.replace('pr-42-', '')}`] ?? changes[script.name]
    return change ? { ...answer, ...(typeof change === 'function' ? change(answer) : change) } : answer
  }, more)
  const report = await verifyWith(context, optionsOf(inputs))
  const of = (check) => report.findings.find(({ name }) => name === check)
  return {
    report,
    of,
    scripts: context.scripts,
    failure: describeFailures(report),
    gates: skippedGates(report),
  }
}

/** Without `traffic`, with which a drill would write its log of requests into the repository. */
export const optionsOf = (inputs) => ({
  ...verifyOptions(z.object(verifyInputs).parse({ 'settle-time': '0s', ...inputs }), { tempDirectory: '' }),
  traffic: undefined,
})

export const knowing = (pattern) => ({
  'known-failures': `- { check: connectivity, pattern: "${pattern}", reason: x, until: 2099-01-01 }`,
})
