import * as z from 'zod'
import { matches } from './policy-pattern.ts'

/** Condition key in lower case → its values in this request; absent keys are missing. */
export type ConditionKeys = Readonly<Record<string, readonly string[]>>

type Compare = (wanted: string, found: string) => boolean

const same: Compare = (wanted, found) => wanted === found
const sameInAnyCase: Compare = (wanted, found) => wanted.toLowerCase() === found.toLowerCase()

/** How values are compared, and whether the result is negated. */
const OPERATORS: Readonly<Record<string, { compare: Compare; negated: boolean }>> = {
  StringEquals: { compare: same, negated: false },
  StringNotEquals: { compare: same, negated: true },
  StringEqualsIgnoreCase: { compare: sameInAnyCase, negated: false },
  StringNotEqualsIgnoreCase: { compare: sameInAnyCase, negated: true },
  StringLike: { compare: matches, negated: false },
  StringNotLike: { compare: matches, negated: true },
  ArnEquals: { compare: matches, negated: false },
  ArnLike: { compare: matches, negated: false },
  ArnNotEquals: { compare: matches, negated: true },
  ArnNotLike: { compare: matches, negated: true },
  NumericGreaterThan: { compare: (wanted, found) => Number(found) > Number(wanted), negated: false },
  Bool: { compare: sameInAnyCase, negated: false },
}

const OPERATOR = /^(?:(ForAllValues|ForAnyValue):)?(\w+?)(IfExists)?$/

/** Supported condition keys. Those with a slash at the end are followed by a tag key. */
const KNOWN_KEYS = [
  ...['aws:sourceaccount', 'aws:sourcearn'],
  ...['aws:requestedregion', 'aws:principalaccount', 'aws:principalarn', 'aws:tagkeys'],
  ...['aws:securetransport', 'aws:viaawsservice'],
  ...['aws:requesttag/*', 'aws:resourcetag/*', 'ec2:resourcetag/*', 'ssm:resourcetag/*', 'iam:resourcetag/*'],
  ...[
    'elasticloadbalancing:resourcetag/*',
    'elasticloadbalancing:createaction',
    'elasticloadbalancing:scheme',
    'elasticloadbalancing:subnet',
  ],
  ...[
    'ec2:region',
    'ec2:createaction',
    'ec2:attribute',
    'ec2:instancetype',
    'ec2:metadatahttptokens',
    'ec2:encrypted',
    'ec2:public',
  ],
  ...[
    'ec2:tenancy',
    'ec2:volumesize',
    'ec2:volumeiops',
    'ec2:volumetype',
    'ec2:volumethroughput',
    'ec2:vpc',
    'ec2:vpcid',
  ],
  ...['iam:passedtoservice', 'iam:awsservicename', 'iam:permissionsboundary', 'iam:policyarn'],
  ...['ssm:sessiondocumentaccesscheck', 'ssm:overwrite'],
  ...[
    's3:resourceaccount',
    's3:x-amz-server-side-encryption',
    's3:x-amz-server-side-encryption-aws-kms-key-id',
  ],
  'kms:viaservice',
  ...['kms:calleraccount', 'kms:grantisforawsresource', 'kms:encryptioncontext:*'],
  'token.actions.githubusercontent.com:*',
]

// Supported policy variables: each is also a condition key of every request.
const VARIABLE = /\$\{(aws:(?:userid|principalaccount))\}/gi

function faultOf(operator: string, key: string, values: readonly string[]): string | undefined {
  const [, , name = ''] = OPERATOR.exec(operator) ?? []
  if (name !== 'Null' && !Object.hasOwn(OPERATORS, name))
    return `the local cloud does not support the condition operator ${operator}`
  if (!KNOWN_KEYS.some((pattern) => matches(pattern, key.toLowerCase())))
    return `the local cloud does not support the condition key ${key}`
  const variable = values.find((value) => value.replaceAll(VARIABLE, '').includes('${'))
  return variable && `the local cloud does not support policy variables: ${variable}`
}

/** One text or a list of them, as in policies. */
export const texts = z.union([z.string().transform((one) => [one]), z.array(z.string())])

/** Operator → key → values. Unsupported operators, keys and variables are errors, never ignored. */
export const conditionSchema = z
  .record(z.string(), z.record(z.string(), texts))
  .superRefine((condition, context) => {
    for (const [operator, byKey] of Object.entries(condition))
      for (const [key, values] of Object.entries(byKey)) {
        const message = faultOf(operator, key, values)
        if (message) context.addIssue({ code: 'custom', message })
      }
  })

/** Whether all conditions of a statement are met. True without conditions. */
export function holds(condition: z.output<typeof conditionSchema> = {}, keys: ConditionKeys): boolean {
  return Object.entries(condition).every(([operator, byKey]) =>
    Object.entries(byKey).every(([key, wanted]) =>
      meets(
        operator,
        wanted.map((value) => withVariables(value, keys)),
        keys[key.toLowerCase()],
      ),
    ),
  )
}

const withVariables = (value: string, keys: ConditionKeys) =>
  value.replaceAll(VARIABLE, (_, name: string) => keys[name.toLowerCase()]?.[0] ?? '')

function meets(operator: string, wanted: readonly string[], found: readonly string[] | undefined): boolean {
  const [, set, name = '', ifExists] = OPERATOR.exec(operator) ?? []
  if (name === 'Null') return wanted.includes(String(found === undefined))
  const { compare, negated } = OPERATORS[name] ?? { compare: same, negated: true }
  // A missing key satisfies negated operators and ForAllValues (IAM user guide, "Condition operators").
  if (found === undefined)
    return Boolean(ifExists) || set === 'ForAllValues' || (negated && set === undefined)
  const isRight = (value: string) => wanted.some((one) => compare(one, value)) !== negated
  return set === 'ForAllValues' ? found.every(isRight) : found.some(isRight)
}
