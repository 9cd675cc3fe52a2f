import { describe, expect, test } from '@jest/globals'
import { judgeCondition } from '../../../src/decisions/workloads/conditions.ts'
import { errorsIn } from '../../../src/decisions/workloads/log-errors.ts'
import { workloadSummary } from '../../../src/verify/report/workload-report.ts'
import { aScene, podOf, reportOn } from './a-scene.ts'

// Recorded cases, each with one thing changed.

const aWarning = (scene, more = {}) => ({
  ...{ kind: 'Widget', namespace: 'shop', name: 'main', uid: 'widget', isWarning: true, count: 1 },
  ...{ reason: 'Jammed', message: 'the cog is bent', firstAt: scene.now, lastAt: scene.now, ...more },
})
const aLog = (scene, text: string) => ({
  namespace: 'shop',
  pod: podOf(scene, 'web').name,
  container: 'app',
  previous: false,
  cut: false,
  text,
})
const storeOf = (scene) => scene.statuses.find(({ kind }) => kind === 'Store')

describe('what objects state', () => {
  test.each([
    ['Ready', 'False', '', 'wrong'],
    ['ResolvedRefs', 'False', '', 'wrong'],
    ['Stalled', 'True', '', 'wrong'],
    ['NoErrors', 'False', '', 'wrong'],
    ['Ready', 'Unknown', '', 'doubtful'],
    ['BackupReady', 'False', 'BackupDisabled', 'doubtful'],
    ['Migrated', 'False', 'MigrationFailed', 'doubtful'],
    ['Degraded', 'False', '', undefined],
    ['NoConflicts', 'True', '', undefined],
    ['UpdateAvailable', 'False', '', undefined],
    ['cilium.io/IPsAvailable', 'Unknown', '', undefined],
  ])('%s=%s (%s) is %s', (type, status, reason, expected) => {
    expect(judgeCondition({ type, status, reason, message: '', since: 0 })).toBe(expected)
  })

  test.each([
    [0, 'Suspect'],
    [600, 'Earlier'],
  ])('a warning that no rule knows is quoted, %i s later as "%s"', (seconds, label) => {
    const scene = aScene('with-ingress')
    scene.events.unshift(aWarning(scene, { lastAt: scene.now - seconds }))
    expect(reportOn(scene)).toMatchObject({
      hasCause: false,
      first: `${label}: Widget shop/main got the warning Jammed\n  Jammed: the cog is bent`,
    })
  })

  test('a warning is over once its object has become ready', () => {
    const scene = aScene('custom-resource-not-ready')
    Object.assign(storeOf(scene).conditions[0], { status: 'True', since: scene.now })
    scene.events.unshift(aWarning(scene, { uid: storeOf(scene).uid }))
    expect(reportOn(scene).first).not.toMatch(/Jammed|Store/)
  })

  test('an object comes before the owner that passes its failure on', () => {
    const scene = aScene('custom-resource-not-ready')
    scene.statuses.push({ ...storeOf(scene), kind: 'Order', uid: 'order', ownerUid: storeOf(scene).uid })
    expect(reportOn(scene).first).toMatch(/^Order shop\/main/)
  })

  test.each([
    ['failed', 'spec.selector: field is immutable', 'immutable'],
    ['failed', 'context deadline exceeded', '--timeout'],
    ['pending-upgrade', '', 'is still pending-upgrade'],
  ])('a release that is %s (%s) is a cause beside healthy pods', (status, message, said) => {
    const scene = aScene('with-ingress')
    Object.assign(scene.releases[0], { status, message })
    expect(reportOn(scene)).toMatchObject({ hasCause: true, first: expect.stringContaining(said) })
  })

  test('a paused rollout is named', () => {
    const scene = aScene('with-ingress')
    Object.assign(
      scene.owners.find(({ name }) => name === 'web'),
      { isPaused: true, rollout: { available: 1, updated: 0 } },
    )
    expect(reportOn(scene).first).toMatch(/0 of 1 pods are updated.*rollout resume/s)
  })

  test('without Helm, a missing claim gets no advice about hooks', () => {
    expect(reportOn(aScene('claim-renamed')).first).not.toMatch(/hook|Helm|not found\. not found/)
  })
})

describe('logs', () => {
  test('errors that differ only in their time are counted, and other lines are left out', () => {
    const text =
      '10:00:01 ERROR no disk\n10:00:02 ERROR no disk\n  at fail (a.js)\ndone, 0 errors\nINFO unknown user\nbye'
    expect(errorsIn([{ text }])).toEqual(['10:00:02 ERROR no disk (2 times)'])
  })

  test('a ready pod that has recovered from its errors is no suspect', () => {
    const scene = aScene('with-ingress')
    expect(reportOn({ ...scene, logs: [aLog(scene, 'ERROR no database\nconnected')] }).first).not.toContain(
      'logs errors',
    )
  })

  test('a port that the Service does not have is named', () => {
    const scene = aScene('with-ingress')
    const { first } = reportOn({ ...scene, logs: [aLog(scene, 'ERROR connect to web:8080 timed out')] })
    expect(first).toContain('port 8080 of the Service web, which has only 80')
  })

  test.each([
    ['waits-for-hook', 'logs-of: shop'],
    ['ct-waits-for-hook', "logs-of: '*'"],
  ])('without them, %s says to set %s', (name, setting) => {
    expect(reportOn({ ...aScene(name), logs: [] }).first).toContain(setting)
  })

  test('a database that only a Secret names is followed', () => {
    const scene = aScene('database-demands-tls')
    podOf(scene, 'web').containers[0].hosts = []
    scene.links = {
      connections: [],
      nodes: [],
      fault: '',
      mentions: [{ owner: 'Deployment shop/web', service: 'shop/db' }],
    }
    expect(reportOn(scene).first).toContain('It uses Deployment shop/db, which logs')
  })
})

describe('rank', () => {
  test('a wrong port comes before a kill from which the pod has recovered', () => {
    const scene = aScene('target-port-defaults')
    const at = scene.now - 3600
    const end = { exitCode: 137, reason: 'OOMKilled', message: '', startedAt: at - 60, at }
    Object.assign(podOf(scene, 'web').containers[0], { restarts: 1, startedAt: at, end })
    const { first, lines } = reportOn(scene)
    expect(first).toMatch(/^Service shop\/web/)
    expect(lines).toContainEqual(expect.stringMatching(/^Earlier: .*OOMKilled/))
  })

  test('a crash loop comes before a drop that harms nobody', () => {
    const scene = aScene('statistics-blocked-on-purpose')
    scene.pods.push(podOf(aScene('waits-for-crashing-database'), 'zdb'))
    const { first, lines } = reportOn(scene)
    expect(first).toMatch(/^Deployment shop\/zdb crashes/)
    expect(lines).toContainEqual(expect.stringMatching(/^Suspect: NetworkPolicy/))
  })

  test('a crash that the kubelet has forgotten comes from the recording', () => {
    const scene = aScene('exits-after-a-while')
    podOf(scene, 'web').containers[0].end = undefined
    expect(reportOn(scene).first).toContain('the certificate has expired')
  })

  test('an upgrade that was rolled back is earlier trouble', () => {
    const { first, lines } = reportOn(aScene('rolled-back-on-purpose'))
    expect([first, ...lines]).toContainEqual(
      expect.stringMatching(/^Earlier: Deployment shop\/web crash.*rolled back/s),
    )
  })

  test('what a drill has named is the cause', () => {
    const report = reportOn({ ...aScene('with-ingress'), verdict: 'lose-one-server: db has one replica' })
    expect(report).toMatchObject({ hasCause: true, first: expect.stringContaining('db has one replica') })
  })

  test('a pod of RKE2 that has restarted in a drill is no lead', () => {
    const scene = aScene('with-ingress')
    const pod = podOf(scene, 'web')
    const end = { reason: 'Error', exitCode: 1, message: '', startedAt: scene.now - 200, at: scene.now }
    scene.pods.push({
      ...{ ...pod, uid: 'operator', namespace: 'kube-system' },
      owner: { kind: 'Deployment', name: 'cilium-operator' },
      containers: [{ ...pod.containers[0], restarts: 1, startedAt: scene.now, end }],
    })
    expect(reportOn(scene).first).toContain('cilium-operator')
    expect(reportOn({ ...scene, verdict: 'db has one replica', hadDrill: true }).problems).toHaveLength(1)
    expect(reportOn({ ...scene, verdict: 'cilium: not ready' }).problems).toHaveLength(2)
  })

  test('without a drill, a reboot is a lead after a failed check', () => {
    const scene = { ...aScene('with-ingress'), verdict: 'etcd: no leader' }
    scene.events.unshift(aWarning(scene, { kind: 'Node', namespace: '', reason: 'Rebooted' }))
    expect(reportOn(scene).problems.at(-1)?.title).toContain('Rebooted')
  })

  test.each(['CgroupV1', 'Rebooted'])(
    'the warning %s of a node that a drill restarted is no lead',
    (reason) => {
      const scene = { ...aScene('with-ingress'), verdict: 'db has one replica', hadDrill: true }
      scene.events.unshift(aWarning(scene, { kind: 'Node', namespace: '', reason }))
      expect(reportOn(scene).problems).toHaveLength(1)
    },
  )
})

test('without a recording, the warnings of a deleted pod are still quoted', () => {
  expect(reportOn({ ...aScene('atomic-tag'), history: undefined }).first).toMatch(/^Suspect: .*app:typo/s)
})

test('the summary has the findings and a timeline, in which text stays text', () => {
  const scene = aScene('ct-private-image')
  scene.events.unshift(aWarning(scene, { message: '</details> <img>' }))
  const summary = workloadSummary('ci', reportOn(scene))
  expect(summary).toMatch(/can’t pull.*What happened.*Helm started.*Helm failed.*Namespace \S+ was deleted/s)
  expect(summary).toMatch(/^ {4}\d\d:\d\d:\d\d {2}Widget shop\/main: <\/details> <img>$/m)
})
