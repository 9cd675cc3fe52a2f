import { join } from 'node:path'
import * as z from 'zod'
import { count, duration, hasSixDigitsAtMost, text } from '../../decisions/values/values.ts'
import type { InputError } from '../../settings/table/settings.ts'
import { NOTICE_MS, type TrafficLimits } from './evaluate-traffic.ts'

const milliseconds = text(/^[1-9]\d*(ms|s|m)$/, 'must be a number with ms, s or m, such as 500ms, 2s')
  .check(hasSixDigitsAtMost)
  .transform(
    (time) => Number.parseInt(time, 10) * (time.endsWith('ms') ? 1 : time.endsWith('s') ? 1000 : 60_000),
  )

const probeUrl = z
  .string()
  .max(2000, { error: 'must have at most 2,000 characters' })
  .refine((url) => /^https?:\/\/\S+$/.test(url) && URL.canParse(url), {
    error: 'must be a URL, such as http://shop.default/health',
  })
  .transform((url) => new URL(url))
  .refine(({ username, password }) => !username && !password, {
    error: 'must have no user or password, because the requests don’t log in',
  })
  .transform(({ href }) => href)

export const WRITE_GAP_SECONDS = 20
/**
 * How long the API of a server may be away while it restarts. With a real RKE2 and a new image of etcd, an API server that hung was away for
 * more than 150 s, and one that was ended in time for about 20 s. The rest is reserve for a machine under load.
 */
export const RESTART_SECONDS = 120
const PROBE_GAP_SECONDS = 20
/** How long some requests may go on failing after Kubernetes has noticed a lost node. */
const PARTIAL_OUTAGE_SECONDS = 30

/** Inputs of every action that measures what users notice: during drills, an upgrade, or a change of size. */
export const trafficInputs = {
  'longest-write-gap': duration
    // Not in action.yml: GitHub passes a default as if the user had set it.
    .optional()
    .describe(
      `How long API writes may fail during a drill, upgrade or scale. Default: ${WRITE_GAP_SECONDS}s, or ${RESTART_SECONDS}s if an upgrade restarts the only server.`,
    ),
  'max-write-latency': milliseconds
    .optional()
    .describe('Limit for the p99 latency of API writes, such as 500ms.'),
  probe: probeUrl
    .optional()
    .meta({ valueName: 'URL' })
    .describe(
      'URL of your application, such as http://SERVICE.NAMESPACE/health. Two nodes request it up to ten times a second during a drill, upgrade or scale.',
    ),
  'longest-probe-gap': milliseconds
    .optional()
    .describe(`How long \`probe\` may go unanswered. Default: ${PROBE_GAP_SECONDS}s.`),
  'max-probe-latency': milliseconds.optional().describe('Limit for the p99 latency of `probe`.'),
  'max-failed-probes': count(0, 1_000_000, 'requests')
    .optional()
    .describe(
      `How many \`probe\` requests may fail in each loss of a drill, or in an upgrade or scale. Default: any number, but not for more than ${NOTICE_MS / 1000 + PARTIAL_OUTAGE_SECONDS}s continuously.`,
    ),
}

export type TrafficInputs = z.output<z.ZodObject<typeof trafficInputs>>

/** Inputs that would have no effect. @param measures whether the run has drills, or changes the cluster */
export function trafficFaults(given: Partial<TrafficInputs>, measures: boolean): InputError[] {
  const refuse = (names: readonly (keyof TrafficInputs)[], message: string) =>
    names.filter((input) => given[input] !== undefined).map((input) => ({ input, message }))
  return [
    ...(measures ? [] : refuse(['probe', 'max-write-latency'], 'only applies during drills. Set drills too')),
    ...(given.probe
      ? []
      : refuse(
          ['longest-probe-gap', 'max-probe-latency', 'max-failed-probes'],
          'needs probe, the URL of your application',
        )),
  ]
}

export interface TrafficOptions {
  readonly probe?: string | undefined
  /** Excludes the write-gap limit, which each drill applies in its own way. */
  readonly limits: TrafficLimits
  /** Where the raw request logs go. */
  readonly directory: string
}

/** @param tempDirectory of the job, if the report has no file of its own */
export function trafficOptions(
  given: TrafficInputs & { 'report-path'?: string | undefined },
  { tempDirectory }: { tempDirectory: string },
): TrafficOptions {
  const { 'report-path': report } = given
  return {
    probe: given.probe,
    limits: {
      writeLatency: given['max-write-latency'],
      probeGap: given['longest-probe-gap'] ?? PROBE_GAP_SECONDS * 1000,
      partialOutage:
        given['max-failed-probes'] === undefined
          ? Math.max(PARTIAL_OUTAGE_SECONDS * 1000, given['longest-probe-gap'] ?? 0)
          : undefined,
      probeLatency: given['max-probe-latency'],
      failedProbes: given['max-failed-probes'],
    },
    directory: report?.endsWith('.json')
      ? report.replace(/\.json$/, '-requests')
      : join(tempDirectory, 'ha-report-requests'),
  }
}
