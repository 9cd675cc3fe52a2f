import type { Finding } from './report.ts'

export type Fault = NonNullable<Finding['faults']>[number]

/** The faults of a failure or a warning, each with its own next step. Most have one. */
export const faultsOf = ({ faults, detail, remedy = '', suspects }: Finding): readonly Fault[] =>
  faults ?? [{ detail, remedy, suspects }]
