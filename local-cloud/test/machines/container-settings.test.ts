import { expect, test } from '@jest/globals'
import { canRaiseLimits, containerSettings, shareOfCores } from '../../src/machines/container-settings.ts'

const first = { controllers: 'pids', mount: 'pids', directory: '/a' }
const beside = { controllers: '', mount: 'unified', directory: '/b' }
const second = { controllers: '', mount: '', directory: '/c' }
const names = (...given: Parameters<typeof containerSettings>) =>
  Object.keys(containerSettings(...given)).map((path) => path.split('/').slice(-2).join('/'))

const STATS = 'config-v3.toml.d/80-stats.toml'

test('drop-ins for a host are only written when it needs them', () => {
  expect(names([second], true)).toEqual([STATS])
  expect(names([first, beside], true)).toEqual([STATS, 'kubelet.conf.d/90-local-cloud.conf'])
  expect(names([second], false)).toEqual([STATS, 'config-v3.toml.d/90-local-cloud.toml'])
})

test('detects whether the host can grant CAP_SYS_RESOURCE', () => {
  expect(canRaiseLimits('CapEff:\t0000000000000000\nCapBnd:\t000001ffffffffff\n')).toBe(true)
  expect(canRaiseLimits('CapEff:\t000001ffffffffff\nCapBnd:\t000001fffeffffff\n')).toBe(false)
})

test.each([
  [2, 3, 1],
  [4, 3, 2],
])('on %i cores, each of %i servers gets %i for RKE2 and its control plane', (cores, servers, share) => {
  const lines = shareOfCores(cores, servers).split('\n')
  expect(lines).toContain(`GOMAXPROCS=${share}`)
  expect(lines).toContain(`RKE2_KUBE_APISERVER_EXTRA_ENV=GOMAXPROCS=${share}`)
})

test('a single server gets all cores', () => {
  expect(shareOfCores(2, 1)).toBe('')
})
