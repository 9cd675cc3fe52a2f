import { setupTags } from '../../decisions/permissions/repository.ts'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { isSet, onlyIf, ref } from './intrinsics.ts'

// What a company's account may require of every role.

export const LONGEST_PATH = 64
/** Jobs may create what begins with `rke2-`, so the stack's own roles must not be below such a name. */
export const PATH_PATTERN = '/((?!rke2-)[A-Za-z0-9_+=.@-]+/)*'

export const COMPANY_PARAMETERS = {
  CompanyBoundary: {
    Type: 'String',
    Default: '',
    // The maximum length of a tag's value.
    MaxLength: 256,
    AllowedPattern: '(arn:[^*?]+)?',
    Description: 'ARN of a permissions boundary that every role must have. Empty: the stack makes its own.',
  },
  IamPath: {
    Type: 'String',
    Default: OWN_PATH,
    MaxLength: LONGEST_PATH,
    AllowedPattern: `${OWN_PATH}|${PATH_PATTERN}`,
    Description: 'The path of all roles. It cannot be changed later.',
  },
}

export const COMPANY_CONDITIONS = {
  HasCompanyBoundary: isSet('CompanyBoundary'),
  HasCompanyPath: { 'Fn::Not': [{ 'Fn::Equals': [{ Ref: 'IamPath' }, OWN_PATH] }] },
}

/** The path of the nodes' roles, inside a text. */
export const NODE_PATH = ref('IamPath')

/** The path of the stack's own roles and policies, which by default have none. */
export const STACK_PATH = onlyIf('HasCompanyPath', NODE_PATH)

export const COMPANY_BOUNDARY = onlyIf('HasCompanyBoundary', ref('CompanyBoundary'))

/** A role has only one boundary, so the company's takes the place of the stack's. */
export const nodeBoundary = (own: 'Boundary' | 'PullRequestBoundary') => ({
  'Fn::If': ['HasCompanyBoundary', ref('CompanyBoundary'), ref(own)],
})

export const COMPANY_TAGS = [
  onlyIf('HasCompanyPath', { Key: setupTags.iamPath, Value: NODE_PATH }),
  onlyIf('HasCompanyBoundary', { Key: setupTags.foreignBoundary, Value: 'true' }),
]
