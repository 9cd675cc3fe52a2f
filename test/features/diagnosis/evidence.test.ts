import { describe, expect, test } from '@jest/globals'
import { judgeCondition } from '../../../src/features/diagnosis/conditions.ts'
import { errorsIn } from '../../../src/features/diagnosis/log-errors.ts'
import { workloadSummary } from '../../../src/features/diagnosis/workload-report.ts'
import { aDiagnosisInput, podOf, reportOn } from './a-diagnosis-input.ts'

// Recorded cases, each with one thing changed.

const aWarning = (input, more = {}) => ({
  ...{ kind: 'Widget', namespace: 'shop', name: 'main', uid: 'widget', isWarning: true, count: 1 },
  ...{ reason: 'Jammed', message: 'the cog is bent', firstAt: input.now, lastAt: input.now, ...more },
})
const aLog = (input, text: string) => ({
  namespace: 'shop',
  pod: podOf(input, 'web').name,
  container: 'app',
  previous: false,
  cut: false,
  text,
})
const storeOf = (input) => input.statuses.find(({ kind }) => kind === 'Store')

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
    const input = aDiagnosisInput('with-ingress')
    input.events.unshift(aWarning(input, { lastAt: input.now - seconds }))
    expect(reportOn(input)).toMatchObject({
      hasCause: false,
      first: `${label}: Widget shop/main got the warning Jammed\n  Jammed: the cog is bent`,
    })
  })

  test('a warning is over once its object has become ready', () => {
    const input = aDiagnosisInput('custom-resource-not-ready')
    Object.assign(storeOf(input).conditions[0], { status: 'True', since: input.now })
    input.events.unshift(aWarning(input, { uid: storeOf(input).uid }))
    expect(reportOn(input).first).not.toMatch(/Jammed|Store/)
  })

  test('an object comes before the owner that passes its failure on', () => {
    const input = aDiagnosisInput('custom-resource-not-ready')
    input.statuses.push({ ...storeOf(input), kind: 'Order', uid: 'order', ownerUid: storeOf(input).uid })
    expect(reportOn(input).first).toMatch(/^Order shop\/main/)
  })

  test.each([
    ['failed', 'spec.selector: field is immutable', 'immutable'],
    ['failed', 'context deadline exceeded', '--timeout'],
    ['pending-upgrade', '', 'is still pending-upgrade'],
  ])('a release that is %s (%s) is a cause beside healthy pods', (status, message, said) => {
    const input = aDiagnosisInput('with-ingress')
    Object.assign(input.releases[0], { status, message })
    expect(reportOn(input)).toMatchObject({ hasCause: true, first: expect.stringContaining(said) })
  })

  test('a paused rollout is named', () => {
    const input = aDiagnosisInput('with-ingress')
    Object.assign(
      input.owners.find(({ name }) => name === 'web'),
      { isPaused: true, rollout: { available: 1, updated: 0 } },
    )
    expect(reportOn(input).first).toMatch(/0 of 1 pods are updated.*rollout resume/s)
  })

  test('without Helm, a missing claim gets no advice about hooks', () => {
    expect(reportOn(aDiagnosisInput('claim-renamed')).first).not.toMatch(/hook|Helm|not found\. not found/)
  })
})

describe('logs', () => {
  test('errors that differ only in their time are counted, and other lines are left out', () => {
    const text =
      '10:00:01 ERROR no disk\n10:00:02 ERROR no disk\n  at fail (a.js)\ndone, 0 errors\nINFO unknown user\nbye'
    expect(errorsIn([{ text }])).toEqual(['10:00:02 ERROR no disk (2 times)'])
  })

  test('a ready pod that has recovered from its errors is no suspect', () => {
    const input = aDiagnosisInput('with-ingress')
    expect(reportOn({ ...input, logs: [aLog(input, 'ERROR no database\nconnected')] }).first).not.toContain(
      'logs errors',
    )
  })

  test('a port that the Service does not have is named', () => {
    const input = aDiagnosisInput('with-ingress')
    const { first } = reportOn({ ...input, logs: [aLog(input, 'ERROR connect to web:8080 timed out')] })
    expect(first).toContain('port 8080 of the Service web, which has only 80')
  })

  test.each([
    ['waits-for-hook', 'logs-of: shop'],
    ['ct-waits-for-hook', "logs-of: '*'"],
  ])('without them, %s says to set %s', (name, setting) => {
    expect(reportOn({ ...aDiagnosisInput(name), logs: [] }).first).toContain(setting)
  })

  test('a database that only a Secret names is followed', () => {
    const input = aDiagnosisInput('database-demands-tls')
    podOf(input, 'web').containers[0].hosts = []
    input.links = {
      connections: [],
      nodes: [],
      fault: '',
      mentions: [{ owner: 'Deployment shop/web', service: 'shop/db' }],
    }
    expect(reportOn(input).first).toContain('It uses Deployment shop/db, which logs')
  })
})

describe('rank', () => {
  test('a wrong port comes before a kill from which the pod has recovered', () => {
    const input = aDiagnosisInput('target-port-defaults')
    const at = input.now - 3600
    const end = { exitCode: 137, reason: 'OOMKilled', message: '', startedAt: at - 60, at }
    Object.assign(podOf(input, 'web').containers[0], { restarts: 1, startedAt: at, end })
    const { first, lines } = reportOn(input)
    expect(first).toMatch(/^Service shop\/web/)
    expect(lines).toContainEqual(expect.stringMatching(/^Earlier: .*OOMKilled/))
  })

  test('a crash loop comes before a drop that harms nobody', () => {
    const input = aDiagnosisInput('statistics-blocked-on-purpose')
    input.pods.push(podOf(aDiagnosisInput('waits-for-crashing-database'), 'zdb'))
    const { first, lines } = reportOn(input)
    expect(first).toMatch(/^Deployment shop\/zdb crashes/)
    expect(lines).toContainEqual(expect.stringMatching(/^Suspect: NetworkPolicy/))
  })

  test('a crash that the kubelet has forgotten comes from the recording', () => {
    const input = aDiagnosisInput('exits-after-a-while')
    podOf(input, 'web').containers[0].end = undefined
    expect(reportOn(input).first).toContain('the certificate has expired')
  })

  test('an upgrade that was rolled back is earlier trouble', () => {
    const { first, lines } = reportOn(aDiagnosisInput('rolled-back-on-purpose'))
    expect([first, ...lines]).toContainEqual(
      expect.stringMatching(/^Earlier: Deployment shop\/web crash.*rolled back/s),
    )
  })

  test('what a drill has named is the cause', () => {
    const report = reportOn({
      ...aDiagnosisInput('with-ingress'),
      verdict: 'lose-one-server: db has one replica',
    })
    expect(report).toMatchObject({ hasCause: true, first: expect.stringContaining('db has one replica') })
  })

  test('a pod of RKE2 that has restarted in a drill is no lead', () => {
    const input = aDiagnosisInput('with-ingress')
    const pod = podOf(input, 'web')
    const end = { reason: 'Error', exitCode: 1, message: '', startedAt: input.now - 200, at: input.now }
    input.pods.push({
      ...{ ...pod, uid: 'operator', namespace: 'kube-system' },
      owner: { kind: 'Deployment', name: 'cilium-operator' },
      containers: [{ ...pod.containers[0], restarts: 1, startedAt: input.now, end }],
    })
    expect(reportOn(input).first).toContain('cilium-operator')
    expect(reportOn({ ...input, verdict: 'db has one replica', hadDrill: true }).problems).toHaveLength(1)
    expect(reportOn({ ...input, verdict: 'cilium: not ready' }).problems).toHaveLength(2)
  })

  test('without a drill, a reboot is a lead after a failed check', () => {
    const input = { ...aDiagnosisInput('with-ingress'), verdict: 'etcd: no leader' }
    input.events.unshift(aWarning(input, { kind: 'Node', namespace: '', reason: 'Rebooted' }))
    expect(reportOn(input).problems.at(-1)?.title).toContain('Rebooted')
  })

  test.each(['CgroupV1', 'Rebooted'])(
    'the warning %s of a node that a drill restarted is no lead',
    (reason) => {
      const input = { ...aDiagnosisInput('with-ingress'), verdict: 'db has one replica', hadDrill: true }
      input.events.unshift(aWarning(input, { kind: 'Node', namespace: '', reason }))
      expect(reportOn(input).problems).toHaveLength(1)
    },
  )
})

test('without a recording, the warnings of a deleted pod are still quoted', () => {
  expect(reportOn({ ...aDiagnosisInput('atomic-tag'), history: undefined }).first).toMatch(
    /^Suspect: .*app:typo/s,
  )
})

test('the summary has the findings and a timeline, in which text stays text', () => {
  const input = aDiagnosisInput('ct-private-image')
  input.events.unshift(aWarning(input, { message: '</details> <img>' }))
  const summary = workloadSummary('ci', reportOn(input))
  expect(summary).toMatch(/can’t pull.*What happened.*Helm started.*Helm failed.*Namespace \S+ was deleted/s)
  expect(summary).toMatch(/^ {4}\d\d:\d\d:\d\d {2}Widget shop\/main: <\/details> <img>$/m)
})

describe('a release that was uninstalled after a failure, and installed again', () => {
  /** The case `hook-deleted`, after an install that gave up on the pod db-0. */
  function reinstalled({ hasSuccessor = true } = {}) {
    const input = aDiagnosisInput('hook-deleted')
    const [release] = input.releases
    const [createdAt, goneAt] = [release.startedAt - 100, release.startedAt - 10]
    const first = { ...release, uid: 'first', hooks: [], startedAt: createdAt, changedAt: goneAt - 1, goneAt }
    const asDatabase = (pod, uid: string) => ({
      ...{ ...pod, uid, name: 'db-0', owner: { kind: 'StatefulSet', name: 'db' } },
      replicas: [{ ...pod.replicas[0], name: 'db-0' }],
    })
    const unready = asDatabase(podOf(aDiagnosisInput('readiness-path'), 'web'), 'old')
    input.history.releases.push(first)
    input.history.pods.push({ ...unready, createdAt, goneAt })
    input.events.push(aWarning(input, { kind: 'Pod', uid: 'old', reason: 'Unhealthy', lastAt: goneAt }))
    if (hasSuccessor) {
      input.pods.push(asDatabase(podOf(aDiagnosisInput('with-ingress'), 'web'), 'new'))
      const log = { namespace: 'shop', pod: 'db-0', container: 'app', previous: false, cut: false }
      input.logs.push({ ...log, text: 'accepting connections' })
    }
    return input
  }
  const textOf = (input) => {
    const { first, lines } = reportOn(input)
    return [first, ...lines].join('\n')
  }

  test.each([true, false])('only the second failure is explained; db-0 exists again: %s', (hasSuccessor) => {
    const input = reinstalled({ hasSuccessor })
    expect(reportOn(input).first).toMatch(/^Job shop\/migrate/)
    expect(textOf(input)).not.toContain('StatefulSet shop/db')
  })

  test('if it works now, the first failure is earlier trouble, without the log of the new pod', () => {
    const input = reinstalled()
    Object.assign(input.releases[0], { status: 'deployed', hooks: [] })
    expect(textOf(input)).toContain('Earlier: StatefulSet shop/db is not ready')
    expect(reportOn(input).problems.flatMap(({ details }) => details)).not.toContain(
      '| accepting connections',
    )
  })
})
