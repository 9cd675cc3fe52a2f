import { readRecorded } from '../../../bench/failures/recorded.ts'
import type { DiagnosisInput } from '../../../src/features/diagnosis/problem.ts'
import { reportWorkloads } from '../../../src/features/diagnosis/workload-report.ts'
import { useLocalAdvice } from '../../../src/runtime/advice.ts'

const RECORDED = readRecorded()

/** A copy of what a real cluster answered in a case of `npm run bench -- failures`, for a test to change. */
export const aDiagnosisInput = (name: string): DiagnosisInput => structuredClone(RECORDED[name])

export const podOf = (input: DiagnosisInput, owner: string) =>
  input.pods.find((pod) => pod.owner.name === owner)

/** The report of a job with `cloud: local`, or on AWS. */
export function reportOn(input: DiagnosisInput, { isLocal = true } = {}) {
  useLocalAdvice(isLocal)
  try {
    return reportWorkloads(input, [])
  } finally {
    useLocalAdvice(false)
  }
}
