import { expect, test } from '@jest/globals'
import { credentialHint, regionHint } from '../../../src/platform/aws/credential-hints.ts'

const TOKEN = { ACTIONS_ID_TOKEN_REQUEST_URL: 'https://token' }

test.each([
  ['GitHub without the permission', { GITHUB_ACTIONS: 'true' }, /permissions: \{ id-token: write/],
  ['GitHub', { GITHUB_ACTIONS: 'true', ...TOKEN }, /^Run aws-actions\/configure-aws-credentials/],
  ['GitLab', { GITLAB_CI: 'true' }, /id_tokens: .*AWS_ROLE_ARN/],
  ['Buildkite', { BUILDKITE: 'true' }, /aws-assume-role-with-web-identity/],
  ['Jenkins', { BUILD_TAG: 'jenkins-shop-7' }, /withAWS\(role:/],
  ['a laptop', {}, /^Log in \(aws sso login/],
])('missing credentials on %s: the hint has the line to add', (_, env, line) => {
  expect(credentialHint('missing', env)).toMatch(line)
  expect(credentialHint('expired', env)).toMatch(/have expired\. (Run|Get)/)
})

test('a missing region is an option outside of GitHub', () => {
  expect(regionHint({ GITHUB_ACTIONS: 'true' })).toMatch(/^Set aws-region here/)
  expect(regionHint({})).toMatch(/^Add --aws-region/)
})
