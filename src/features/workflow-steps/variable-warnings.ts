import { isShortSecret } from '../../decisions/values/redact-values.ts'
import { compact } from '../../runtime/compact.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import type { SecretVariable } from './secret-variables.ts'
import { maskOf } from './variable-masks.ts'

const OF_PROGRAMS = /^(PATH|HOME|KUBECONFIG|BASH_ENV|NODE_OPTIONS|RKE2_ACTION_\w+)$/
const OF_AWS = /^AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN|PROFILE|(DEFAULT_)?REGION|ENDPOINT_URL)$/
const OF_RUNNER = /^(GITHUB|RUNNER|ACTIONS)_/

/**
 * What may surprise the author of `run-env`, by line. No warning quotes a value.
 * @param env the job's variables
 * @param usesAws whether the job's own credentials are in variables
 */
export function variableWarnings(
  variables: readonly SecretVariable[],
  { env, usesAws }: { env: ActionIo['env']; usesAws: boolean },
): string[] {
  const isSet = (name: string) => env[name] !== undefined || variables.some((one) => one.name === name)
  const isOfJob = (name: string) =>
    OF_PROGRAMS.test(name) || (usesAws && OF_AWS.test(name)) || (OF_RUNNER.test(name) && name in env)
  return variables.flatMap(({ line, name, value, doubt }) =>
    compact([
      doubt,
      isOfJob(name) &&
        `replaces the job’s own ${name}, also for rke2-action and kubectl. If that is not intended, use another name`,
      // A password may have a $ too.
      [...value.matchAll(/\$(\{)?([A-Za-z_]\w*)/g)].some(([, brace, other = '']) => brace || isSet(other)) &&
        'refers to another variable, but values are not expanded. Combine them in your command',
      maskOf(value) &&
        isShortSecret(value.trim()) &&
        'has a short value. It is masked wherever it appears, and GitHub drops every output that contains it. If it is no secret, set it in your command',
    ]).map((warning) => `run-env: line ${line} ${warning}`),
  )
}
