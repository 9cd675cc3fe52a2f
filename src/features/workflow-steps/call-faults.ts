import { verifyFaults } from '../../actions/verify-ha/verify-inputs.ts'
import { BACKSTOP_SECONDS } from '../../decisions/state/expiry.ts'
import { compact } from '../../runtime/compact.ts'
import { step } from '../../runtime/next-step.ts'
import { isText, textOrFile } from '../../runtime/read-text-file.ts'
import type { InputError, Settings } from '../../settings/table/settings.ts'
import { isIsolated, readConfig } from '../../settings/table/spec.ts'
import type { CallInputs } from './call-inputs.ts'

type WorkflowCall = Partial<CallInputs>

/** The settings of the input `config`, each validated by itself. provision-nodes validates their combinations. */
export function readCallConfig(input: string | undefined) {
  const file = input ? textOrFile(input) : { text: '' }
  const config = 'fault' in file ? file : readConfig(file.text)
  const { written, values, faults } =
    'fault' in config
      ? { written: {}, values: {}, faults: [{ input: 'config', message: config.fault }] }
      : config
  return { written, settings: values as Partial<Settings>, faults }
}

/** What has started the run. */
interface Trigger {
  /** GitHub's name for the event. */
  readonly name: string
  /** The fields of a manual run. */
  readonly form: Readonly<Record<string, unknown>>
}

/** What contradicts itself in a call of a reusable workflow, or would only be refused once the cluster exists. */
export function callFaults(call: WorkflowCall, { name: event, form }: Trigger): InputError[] {
  const { settings, faults } = readCallConfig(call.config)
  const isLocal = call.cloud === 'local'
  const servers = Number(call.servers) > 0 ? Number(call.servers) : (settings.servers ?? (isLocal && 1))
  const isFile = !isText(call.config ?? '')
  const isUnreviewed = /^(pull_request|merge_group)/.test(event) && isFile
  // Whoever names the file in the form knows it, and gets a warning from provision-nodes.
  const isUnseen = isFile && Boolean(form['ttl']) && !form['config']
  return compact([
    ...faults,
    ...verifyFaults({ ...call, servers }),
    ...liftedBounds(call, settings, { isUnreviewed, isUnseen }),
    isUnreviewed &&
      isIsolated({ restoreFrom: settings['restore-from'], isolate: settings.isolate }) && {
        input: 'config: restore-from',
        message:
          'would switch off conformance and connectivity for this pull request, because an isolated restore runs no pods. Remove it, or set isolate: false',
      },
    isLocal &&
      call.speed &&
      call.speed !== '20' && {
        input: 'speed',
        message: 'only a simulation has a speed. Remove it, or set cloud: simulated',
      },
    call.conformance === 'certified' && {
      input: 'conformance',
      message: `certified takes hours, and this job has one. Run ${step('verify-ha')} in a job of your own`,
    },
  ])
}

/** The inputs override `ttl` and `teardown` in config, but these settings would override the inputs. */
function liftedBounds(
  { teardown, ttl }: WorkflowCall,
  settings: Partial<Settings>,
  { isUnreviewed, isUnseen }: { isUnreviewed: boolean; isUnseen: boolean },
): InputError[] {
  const isTemporary = teardown === 'always'
  const longest = isUnreviewed ? (ttl ?? (isTemporary ? BACKSTOP_SECONDS : undefined)) : undefined
  return compact([
    settings.protect &&
      (isTemporary || longest !== undefined || (isUnseen && ttl !== undefined)) && {
        input: 'config: protect',
        message: `would keep the cluster, but the workflow sets ${isTemporary ? 'teardown: always' : 'ttl'}. Remove one of them`,
      },
    longest !== undefined &&
      (settings['hold-on-failure'] ?? 0) > longest && {
        input: 'config: hold-on-failure',
        message: `must be at most ${Math.floor(longest / 60)}m, the workflow’s ttl`,
      },
  ])
}
