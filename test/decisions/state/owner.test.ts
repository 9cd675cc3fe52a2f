import { expect, test } from '@jest/globals'
import { foreignOwner, runRepository } from '../../../src/decisions/state/owner.ts'

const RUNS = {
  'acme/shop': { run: '42-1', repository: 'acme/shop' },
  'acme/blog': { run: '43-1', repository: 'acme/blog' },
  GitLab: { run: 'https://gitlab.com/acme/web/docs/-/pipelines/7', repository: 'acme/web/docs' },
  Jenkins: { run: 'https://ci.example.com/job/acme/job/create/7/', repository: 'acme/create' },
  Buildkite: { run: 'https://buildkite.com/acme/create/builds/7', repository: 'acme/create' },
  'a terminal': { run: 'ana@laptop', repository: 'none' },
}

test.each([
  ['acme/shop', 'acme/blog', undefined, 'acme/shop'],
  ['acme/shop', 'GitLab', undefined, 'acme/shop'],
  ['GitLab', 'acme/shop', undefined, 'acme/web/docs'],
  ['acme/shop', 'a terminal', 'acme/blog', 'acme/shop'],
])('what %s has created is refused to %s, with cluster-owner %s', (creator, caller, named, owner) => {
  expect(foreignOwner(runRepository(RUNS[creator]), RUNS[caller], named)).toBe(owner)
})

test.each([
  ['acme/shop', 'acme/blog', 'ACME/Shop'],
  ['acme/shop', 'a terminal', undefined],
  ['acme/shop', 'Jenkins', undefined],
  ['Jenkins', 'acme/shop', undefined],
  ['Buildkite', 'acme/shop', undefined],
  ['a terminal', 'acme/shop', undefined],
])('what %s has created is open to %s, with cluster-owner %s', (creator, caller, named) => {
  expect(foreignOwner(runRepository(RUNS[creator]), RUNS[caller], named)).toBeUndefined()
})
