import { KNOWN_MESSAGES } from '../../src/decisions/failures/causes.ts'
import { errorHint } from '../../src/platform/aws/explain-error.ts'
import { table } from '../../src/runtime/markdown-table.ts'
import { code, prose } from './readme-tables.ts'
import { textsOf } from './texts-of-pattern.ts'

/** Known errors in the logs of nodes, with the cause. The error itself has the fix. */
export const nodeMessages = (): string =>
  table(
    ['message', 'cause'],
    KNOWN_MESSAGES.map(({ pattern, cause }) => [textsOf(pattern).map(code).join('<br>'), prose(cause)]),
  )

/** Examples of errors from AWS or its SDK, with the environment if the fix depends on it. */
interface Refusal {
  readonly name: string
  readonly message?: string
  readonly place?: string
  readonly env?: NodeJS.ProcessEnv
}

const NO_CREDENTIALS = {
  name: 'CredentialsProviderError',
  message: 'Could not load credentials from any providers',
}
const REFUSALS: readonly Refusal[] = [
  { ...NO_CREDENTIALS, place: 'in a GitHub job', env: { GITHUB_ACTIONS: 'true' } },
  { ...NO_CREDENTIALS, place: 'elsewhere' },
  { name: 'ExpiredToken' },
  { name: 'InvalidClientTokenId' },
  { name: 'UnauthorizedOperation' },
  { name: 'OptInRequired' },
]

/** Errors of AWS, with the hints that a run prints. */
export const awsRefusals = (): string =>
  table(
    ['error', 'what to do'],
    REFUSALS.map(({ name, message = '', place = '', env = {} }) => {
      const hint = errorHint(Object.assign(new Error(message), { name }), env)
      if (!hint) throw new Error(`nothing explains ${name}`)
      return [`${code([name, message].filter(Boolean).join(': '))} ${place}`.trim(), prose(hint)]
    }),
  )
