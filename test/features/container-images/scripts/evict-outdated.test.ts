import { expect, test } from '@jest/globals'
import { evictOutdated } from '../../../../src/features/container-images/replace-pods.ts'
import { serverWith } from '../../../platform/nodes/scripts/fake-api.ts'

const BUILDS = ['sha256:amd', 'sha256:arm'].map((id) => ({ name: 'docker.io/library/shop:pr', id }))

const pod = (
  name: string,
  {
    image = 'shop:pr',
    imageID = 'sha256:old',
    phase = 'Running',
    isOwned = true,
    policy = 'IfNotPresent',
    ...more
  } = {},
) => ({
  metadata: {
    name,
    namespace: 'shop',
    uid: name,
    ownerReferences: isOwned ? [{ kind: 'ReplicaSet', name: 'web' }] : [],
  },
  spec: { containers: [{ name: 'app', image, imagePullPolicy: policy }] },
  status: { phase, containerStatuses: [{ name: 'app', imageID }] },
  ...more,
})

function evictAmong(pods: object[]) {
  const { run, api } = serverWith({ '/api/v1/pods': pods })
  const { answer } = run(evictOutdated(BUILDS, 2))
  return { answer, left: api()['/api/v1/pods'].map(({ metadata }) => metadata.name) }
}

test('only pods that run another build of a loaded name are evicted', () => {
  const { answer, left } = evictAmong([
    pod('old'),
    pod('old-in-full', { image: 'docker.io/library/shop:pr' }),
    pod('new', { imageID: 'sha256:arm' }),
    pod('not-started', { imageID: '' }),
    pod('done', { phase: 'Succeeded' }),
    pod('other', { image: 'shop:main' }),
  ])
  expect(answer).toEqual({ evicted: 2, remaining: [] })
  expect(left).toEqual(['new', 'not-started', 'done', 'other'])
})

test('pods that an eviction would lose or not help stay, and are named', () => {
  const { answer, left } = evictAmong([
    pod('bare', { isOwned: false }),
    pod('always', { policy: 'Always' }),
    pod('guarded', { refusal: 'TooManyRequests' }),
  ])
  expect(answer.remaining.map(({ reason }) => reason)).toEqual(['unmanaged', 'pulls', 'budget'])
  expect(left).toHaveLength(3)
})
