import * as z from 'zod'
import { UserError } from '../../../src/runtime/errors.ts'
import { readTextFile } from '../../../src/runtime/read-text-file.ts'
import { policySchema } from './world/policy.ts'

/**
 * Reads an IAM policy from a file and validates it.
 * @throws UserError naming the file and every error in it
 */
export function readIamPolicy(file: string, flag = '--iam-policy'): string {
  const read = readTextFile(file)
  if ('fault' in read)
    throw new UserError(`${flag}: ${read.fault}`, {
      hint: 'Pass an existing file, such as policies/deploy.json.',
    })
  const parsed = policySchema.safeParse(read.text)
  if (parsed.success) return read.text
  throw new UserError(`${flag} ${file}: ${z.prettifyError(parsed.error)}`, {
    hint: 'Write an IAM policy like those in policies/.',
  })
}
