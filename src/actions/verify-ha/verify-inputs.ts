import { dirname, join } from 'node:path'
import * as z from 'zod'
import { choice, duration, durationOrNone, list, text } from '../../decisions/values/values.ts'
import { DRILL_NAMES, NEEDS_PEERS, TAKES_VICTIM } from '../../features/drills/all-drills.ts'
import { changeLimitInputs } from '../../features/drills/change-limits.ts'
import {
  trafficFaults,
  trafficInputs,
  trafficOptions,
  WRITE_GAP_SECONDS,
} from '../../features/drills/traffic-inputs.ts'
import { compact } from '../../runtime/compact.ts'
import { step } from '../../runtime/next-step.ts'
import type { InputError } from '../../settings/table/settings.ts'
import { CHECK_NAMES } from './checks/all-checks.ts'
import { CONFORMANCE_MODES, CONNECTIVITY_TEST_MODES } from './checks/probes/test-modes.ts'
import { CONFORMANCE_RUNS } from './checks/test-runs/conformance-modes.ts'
import { CONNECTIVITY_TEST_RUNS } from './checks/test-runs/connectivity-test-modes.ts'
import { knownFailures } from './checks/verdict/known-failures.ts'
import { PROFILES, skippedChecks } from './checks/verdict/select-checks.ts'
import { reportFile } from './report/report-file.ts'
import type { VerifyOptions } from './verify-cluster.ts'

const oneOf = (names: readonly string[], kind: string) => (item: string) =>
  names.includes(item.replace(/^!/, ''))
    ? undefined
    : `no ${kind} is called "${item}". Choose from ${names.join(', ')}`

/** Inputs of every action that verifies. */
export const verifyInputs = {
  checks: list((item) => (item === 'all' ? undefined : oneOf(CHECK_NAMES, 'check')(item)))
    .prefault('all')
    .meta({ shortHelp: 12 })
    .describe(`Checks to run: \`all\`, or any of ${CHECK_NAMES.join(', ')}. \`!name\` excludes a check.`),
  profile: z
    .enum(PROFILES, {
      error: ({ input }) =>
        `must be quick, local, standard or full${input === 'cis' ? ': RKE2’s own profile belongs under rke2-config' : ''}`,
    })
    .prefault('standard')
    .describe(
      'Which checks `all` includes. `standard`: all except cis and connectivity-test. `local`: also omits conformance. `quick`: omits every test that starts pods. `full`: `standard`, plus every possible drill except lose-quorum, plus cis on a hardened cluster. Checks named in `checks` run with any profile.',
    ),
  conformance: choice(...CONFORMANCE_MODES)
    .optional()
    .describe(
      'Which conformance tests to run. `smoke`: five tests (minutes). `quick`: all but the serial, slow and disruptive tests (half an hour). `certified`: all, as the CNCF requires (hours; evicts pods). Default: `smoke`, if `profile` includes conformance.',
    ),
  'connectivity-test': choice(...CONNECTIVITY_TEST_MODES)
    .optional()
    .describe(
      'Also run Cilium’s connectivity test. `smoke`: pods, services and nodes (minutes). `offline`: all tests that need no internet (half an hour). `full`: all tests.',
    ),
  'cis-image': z
    .string()
    .regex(/^[\w.-]+(:\d+)?(\/[\w.-]+)*(:[\w.-]+)?(@sha256:[0-9a-f]{64})?$/, {
      error: 'must be the name of an image, such as registry.example.com/kube-bench:v0.15.6',
    })
    .optional()
    .describe('kube-bench image for the cis check. Default: aquasec/kube-bench from Docker Hub.'),
  'skip-checks': skippedChecks(oneOf(CHECK_NAMES, 'check'))
    .prefault('')
    .describe(
      'Checks to skip until a date, one per line, such as `zones until 2027-03-01: only two zones here`.',
    ),
  'known-failures': knownFailures
    .prefault('')
    .describe(
      'Failures to report as warnings, as YAML or a file path. Each has `check`, `pattern`, `reason` and `until`. Works for connectivity, ports, conformance, cis and connectivity-test.',
    ),
  drills: list(oneOf(DRILL_NAMES, 'drill'))
    .prefault('none')
    .meta({ shortHelp: 13 })
    .describe(
      `Failures to cause and measure once all checks pass: \`none\`, or any of ${DRILL_NAMES.join(', ')}.`,
    ),
  victim: text(
    /^([a-z0-9-]{1,63}\/)?[a-z0-9][a-z0-9.-]{0,252}$/,
    'must be one node or pod, such as server-2 or shop/db-0',
  )
    .optional()
    .meta({ valueName: 'NAME' })
    .describe(
      'The node that drills power off: its name, or a pod on it as NAMESPACE/NAME. Default: the drill chooses one, and with `probe` goes on to each that holds a stateful pod.',
    ),
  'settle-time': durationOrNone
    .prefault('60s')
    .describe(
      'How long to retry a failed check. Load balancer targets that are still registering get 5 minutes.',
    ),
  ...trafficInputs,
  'report-path': z
    .string()
    .optional()
    .describe('Path of the JSON report. Default: ha-report.json in RUNNER_TEMP.'),
  'html-path': z
    .string()
    .optional()
    .describe('Path of the HTML report. Default: ha-report.html next to `report-path`.'),
  'compare-with': reportFile
    .optional()
    .meta({ valueName: 'FILE' })
    .describe('An earlier ha-report.json to compare with.'),
  'junit-path': z.string().optional().describe('Path of an additional JUnit XML report.'),
}

/** Inputs of `up` for the nodes that it restarts, replaces or removes. */
export const changeInputs = {
  'drain-timeout': duration
    .optional()
    .describe('How long draining a node may take. Default: 10m before a restart, and 5m before a removal.'),
  ...changeLimitInputs,
}

/** When a step that creates and verifies a cluster ends. */
export const waitForInput = {
  'wait-for': choice('verified', 'nodes')
    .prefault('verified')
    .describe(
      'When the step ends. `verified`: after the checks. `nodes`: once all nodes are ready, while the checks continue and can still fail the job. `nodes` can’t be combined with drills.',
    ),
}

export type VerifyInputs = z.output<z.ZodObject<typeof verifyInputs>>

/** Validates the combination of these inputs. @param given also with `servers`, in an action that creates the cluster */
export const verifyFaults = (
  given: Partial<VerifyInputs> & { servers?: unknown; 'wait-for'?: unknown },
): InputError[] =>
  compact([
    ...(given['wait-for'] === 'nodes' ? disturbances(given) : []).map((what) => ({
      input: 'wait-for',
      message: `nodes can’t be combined with ${what}, which would disturb your tests. Run ${step('verify-ha')} afterwards instead`,
    })),
    ...(given.servers === 1 ? (given.drills ?? []).filter((drill) => NEEDS_PEERS.includes(drill)) : []).map(
      (drill) => ({
        input: 'drills',
        message: `${drill} needs at least 3 servers, and this cluster has one`,
      }),
    ),
    given.victim !== undefined &&
      given.profile !== 'full' &&
      !given.drills?.some((drill) => TAKES_VICTIM.includes(drill)) && {
        input: 'victim',
        message: `needs one of these drills: ${TAKES_VICTIM.join(', ')}`,
      },
    ...SUITES.filter((suite) => given[suite] && given.checks?.includes(`!${suite}`)).map((suite) => ({
      input: suite,
      message: `checks excludes ${suite}. Remove one of the two`,
    })),
    given.conformance === 'certified' &&
      (given['connectivity-test'] || given.checks?.includes('connectivity-test')) && {
        input: 'connectivity-test',
        message: 'can’t run together with conformance: certified, which evicts its pods. Run them separately',
      },
  ])

/** Validates the limits for requests, which only drills and changes of a cluster send. */
export const measurementFaults = (
  given: Partial<VerifyInputs>,
  { measuresChange }: { measuresChange: boolean },
): InputError[] => trafficFaults(given, measuresChange || hasDrills(given))

export const hasDrills = ({ drills, profile }: Partial<Pick<VerifyOptions, 'drills' | 'profile'>>): boolean =>
  Boolean(drills?.length) || profile === 'full'

/** What stops machines or pods on purpose. */
const disturbances = ({ drills = [], profile, conformance }: Partial<VerifyInputs>): string[] =>
  compact([
    drills.length && `drills: ${drills.join(', ')}`,
    profile === 'full' && 'profile: full',
    conformance === 'certified' && 'conformance: certified',
  ])

/** Checks that have an input for how much of them runs. */
const SUITES = ['conformance', 'connectivity-test'] as const

/** @param tempDirectory of the job, for files whose path is not set */
export function verifyOptions(
  given: VerifyInputs & Pick<VerifyOptions, 'expectsEncryption'>,
  { tempDirectory }: { tempDirectory: string },
): VerifyOptions {
  const { 'report-path': report = join(tempDirectory, 'ha-report.json') } = given
  const suites = SUITES.filter((suite) => given[suite])
  return {
    checks: withSuites(given.checks, suites),
    profile: given.profile,
    ...(given.expectsEncryption && { expectsEncryption: true }),
    skipChecks: given['skip-checks'],
    knownFailures: given['known-failures'],
    drills: given.drills,
    victim: given.victim,
    settleTime: given['settle-time'],
    longestWriteGap: given['longest-write-gap'] ?? WRITE_GAP_SECONDS,
    conformance: { mode: given.conformance ?? 'smoke', directory: join(dirname(report), 'conformance') },
    connectivityTest: {
      mode: given['connectivity-test'] ?? 'smoke',
      directory: join(dirname(report), 'connectivity-test'),
    },
    traffic: trafficOptions(given, { tempDirectory }),
    cisImage: given['cis-image'],
  }
}

/** The checks plus the suites. A list that is empty or only excludes checks means all, so `all` is added to keep that meaning. */
const withSuites = (checks: readonly string[], suites: readonly string[]) =>
  suites.length
    ? [...checks, ...(checks.every((check) => check.startsWith('!')) ? ['all'] : []), ...suites]
    : checks

/** The time limit of the longest selected suite that may outlast a job's credentials (valid for an hour); 0 if there is none. */
export const suiteSeconds = ({ conformance, connectivityTest }: VerifyOptions): number =>
  Math.max(
    ...[
      CONFORMANCE_RUNS[conformance?.mode ?? 'smoke'],
      CONNECTIVITY_TEST_RUNS[connectivityTest?.mode ?? 'smoke'],
    ].map(({ lasting, testSeconds }) => (lasting ? testSeconds : 0)),
  )

export const outlivesCredentials = (options: VerifyOptions): boolean => suiteSeconds(options) > 0
