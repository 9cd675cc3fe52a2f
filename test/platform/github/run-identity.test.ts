import { expect, test } from '@jest/globals'
import { tagFault } from '../../../src/decisions/state/user-tags.ts'
import { isByHand, runIdentity } from '../../../src/platform/github/run-identity.ts'
import { runUrl } from '../../../src/platform/github/run-url.ts'

const identify = (env: Record<string, string>, user = 'ana@laptop') => runIdentity(env, () => user)

// The documented variables of each system, with typical values.
const GITHUB = { GITHUB_REPOSITORY: 'octo/caller', GITHUB_RUN_ID: '9876543210', GITHUB_RUN_ATTEMPT: '2' }
const GITLAB = {
  GITLAB_CI: 'true',
  CI_PIPELINE_URL: 'https://gitlab.example.com/platform/tools/clusters/-/pipelines/4711',
  CI_PROJECT_PATH: 'platform/tools/clusters',
}
const BUILDKITE = {
  BUILDKITE: 'true',
  BUILDKITE_BUILD_URL: 'https://buildkite.com/acme-inc/clusters/builds/1514',
  BUILDKITE_ORGANIZATION_SLUG: 'acme-inc',
  BUILDKITE_PIPELINE_SLUG: 'clusters',
}
const JENKINS = {
  BUILD_TAG: 'jenkins-platform-clusters-feature%2Flogin-12',
  BUILD_URL: 'https://ci.example.com/job/platform/job/clusters/job/feature%252Flogin/12/',
  JOB_NAME: 'platform/clusters/feature%2Flogin',
}

test.each([
  ['a run of GitHub', GITHUB, { id: '9876543210-2', repository: 'octo/caller' }],
  ['a pipeline of GitLab', GITLAB, { id: GITLAB.CI_PIPELINE_URL, repository: 'platform/tools/clusters' }],
  ['a build of Buildkite', BUILDKITE, { id: BUILDKITE.BUILDKITE_BUILD_URL, repository: 'acme-inc/clusters' }],
  [
    'a build of Jenkins',
    JENKINS,
    {
      id: 'https://ci.example.com/job/platform/job/clusters/job/feature 252Flogin/12/',
      repository: 'platform/clusters/feature/login',
    },
  ],
  [
    'a build of a Jenkins that does not know its URL',
    { BUILD_TAG: 'jenkins-nightly-12', JOB_NAME: 'nightly' },
    { id: 'jenkins-nightly-12', repository: 'nightly' },
  ],
  ['a laptop', {}, { id: 'ana@laptop', repository: 'none' }],
])('%s', (_, env: Record<string, string>, expected) => {
  expect(identify(env)).toEqual(expected)
})

test.each([
  ['a name with characters that tags can’t contain', identify({}, 'ACME\\ana#1@laptop')],
  ['a long URL', identify({ ...GITLAB, CI_PIPELINE_URL: `https://git.example.com/${'group/'.repeat(60)}7` })],
  ['brackets in a URL', identify({ ...JENKINS, BUILD_URL: 'https://ci.example.com/job/a(b)~c/12/' })],
])('%s gives a valid tag, with room for the time of a hold', (_, { id, repository }) => {
  expect([`run=${id} until 2026-11-21T19:00:00Z`, `repository=${repository}`].map(tagFault)).toEqual([
    undefined,
    undefined,
  ])
})

test.each([
  ['GitHub', GITHUB, 'https://github.com/octo/caller/actions/runs/9876543210/attempts/2'],
  ['GitLab', GITLAB, GITLAB.CI_PIPELINE_URL],
  ['Jenkins', JENKINS, JENKINS.BUILD_URL],
  ['a laptop', {}, 'ana@laptop'],
])('the tags of %s lead to the URL of the run', (_, env: Record<string, string>, expected) => {
  const { id, repository } = identify(env)
  expect(runUrl({ run: id, repository })).toBe(expected)
})

test('only a run outside of CI is manual', () => {
  expect([GITHUB, GITLAB, BUILDKITE, JENKINS, {}].map((env) => isByHand(identify(env)))).toEqual([
    ...[false, false, false, false],
    true,
  ])
})

test('outside of CI the user is identified', () => {
  expect(runIdentity({}).id).toMatch(/.@./)
})
