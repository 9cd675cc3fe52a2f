import { isShortSecret } from '../../decisions/values/redact-values.ts'
import { compact } from '../../runtime/compact.ts'
import type { SecretVariable } from './secret-variables.ts'

/** The mask for a value. Empty for the padding of base64, which is no secret. */
export const maskOf = (value: string) => value.trim().replace(/^=$/, '')

/** Every reading of every value. */
export const secretsOf = (variables: readonly SecretVariable[]): string[] => [
  ...new Set(variables.flatMap(({ value, meant = [] }) => compact([value, ...meant].map(maskOf)))),
]

/** What GitHub must mask. It drops job outputs that contain a mask, so a short reading that the command doesn't get is left out. */
export const masksOf = (variables: readonly SecretVariable[]): string[] =>
  secretsOf(variables).filter(
    (secret) => !isShortSecret(secret) || variables.some(({ value }) => value.trim() === secret),
  )
