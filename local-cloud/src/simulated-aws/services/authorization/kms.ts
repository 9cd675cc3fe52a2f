import type { PutParameterRequest } from '@aws-sdk/client-ssm'
import type { Parameter } from '../../world/parameter.ts'
import type { World } from '../../world/world.ts'
import { findParameter, parametersBelow, storedParameter } from '../ssm/parameter-lookup.ts'
import type { Demand, Rule, Rules } from './demand.ts'

// There is no KMS service here. Every key but aws/ssm counts as a customer managed key whose policy leaves the decision to IAM.

/** What Parameter Store asks of KMS in the caller's name (its user guide, "AWS KMS encryption for SecureString parameters"). */
function useKey(world: World, action: string, { name, keyId }: Pick<Parameter, 'name' | 'keyId'>): Demand[] {
  if (keyId === undefined || keyId === 'alias/aws/ssm') return []
  const { region, account } = world
  const keys = {
    'kms:viaservice': [`ssm.${region}.amazonaws.com`],
    'kms:calleraccount': [account],
    'kms:encryptioncontext:parameter_arn': [
      `arn:aws:ssm:${region}:${account}:parameter/${name.replace(/^\//, '')}`,
    ],
  }
  const resource = keyId.startsWith('arn:') ? keyId : `arn:aws:kms:${region}:${account}:key/${keyId}`
  return [{ action, resource, keys }]
}

const decrypt = (world: World, isAsked: boolean, parameters: readonly (Parameter | undefined)[]) =>
  parameters.flatMap((one) => (isAsked && one ? useKey(world, 'kms:Decrypt', one) : []))

const keyRules: Rules = {
  GetParameter: (world, { Name = '', WithDecryption }) =>
    decrypt(world, WithDecryption, [WithDecryption && findParameter(world, Name)]),
  GetParameters: (world, { Names = [], WithDecryption }) =>
    decrypt(
      world,
      WithDecryption,
      Names.map((name: string) => findParameter(world, name)),
    ),
  GetParametersByPath: (world, { Path = '', Recursive = false, WithDecryption }) =>
    decrypt(world, WithDecryption, parametersBelow(world, Path, Recursive)),
  PutParameter(world, { Name: name = '', KeyId: keyId, Tier }: PutParameterRequest) {
    const isAdvanced = (Tier ?? storedParameter(world, name)?.tier) === 'Advanced'
    return useKey(world, isAdvanced ? 'kms:GenerateDataKey' : 'kms:Encrypt', { name, keyId })
  },
}

/** Adds the permissions for keys to the rules of Systems Manager. */
export const withKeys = (rules: Rules): Rules =>
  Object.fromEntries(
    Object.entries(rules).map(([operation, rule]): [string, Rule] => [
      operation,
      (world, input) => [...rule(world, input), ...(keyRules[operation]?.(world, input) ?? [])],
    ]),
  )
