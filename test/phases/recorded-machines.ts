import { gzipSync } from 'node:zlib'
import type { RecordedAnswer, RecordedCommand } from '../../local-cloud/src/services/recorded-agent.ts'
import type { AwsFault, Handlers } from '../../local-cloud/src/wire/service.ts'
import { newCertificates } from '../verify/checks/a-context.ts'
import { wrapHandlers } from './wrap-handlers.ts'

/** The state of a recorded cluster's machines, which determines their answers. */
export interface Machines {
  /** Instances whose unit was started. */
  started: Set<string>
  /** Scripts in the order in which they ran: `join-server i-…`. */
  ran: string[]
  /** Overrides the answer of a script on all machines. */
  answers: Record<string, (command: RecordedCommand) => RecordedAnswer>
}

const json = (value: unknown): RecordedAnswer => ({ exitCode: 0, stdout: `${JSON.stringify(value)}\n` })

export const NO_BELONGINGS = {
  ebsVolumes: [],
  otherVolumes: [],
  balancers: [],
  controllers: [],
  otherNodes: [],
  unreadyNodes: [],
  unreadyPods: [],
}

/** The answer of read-placement. */
export const packedPlacement = (placement: object) => ({
  parts: 1,
  part: gzipSync(JSON.stringify(placement)).toString('base64'),
  end: true,
})

/** The answer of a healthy machine to a script. */
export function nodeAnswer(machines: Machines, command: RecordedCommand): RecordedAnswer {
  const script = command.comment.replace('rke2-action ', '')
  const { instanceId } = command
  machines.ran.push(`${script} ${instanceId}`)
  const overridden = machines.answers[script]
  if (overridden) return overridden(command)
  const up = machines.started.has(instanceId)
  switch (script) {
    case 'ready':
      return json({ arch: 'x86_64', os: 'Ubuntu 24.04', kernel: '6.8' })
    case 'install-rke2':
      return json({ version: 'v1.35.4+rke2r1', fresh: !up })
    case 'forget-machine':
      return json({ forgotten: true })
    case 'move-expiry':
      return json({ moved: true })
    case 'find-belongings':
      return json(NO_BELONGINGS)
    case 'pause-node':
      machines.started.delete(instanceId)
      return json({ paused: true })
    case 'resume-node':
      machines.started.add(instanceId)
      return json({ pausedAt: 1 })
    case 'await-resumed':
      return json({ missing: '' })
    case 'start-first-server':
    case 'join-server':
    case 'join-agent':
      machines.started.add(instanceId)
      return json({ started: !up })
    case 'await-server':
      return json({
        name: instanceId,
        unit: up ? 'active' : 'inactive',
        restarts: 0,
        etcd: up,
        readyz: up,
        voter: up,
        data: up,
        tail: '',
        members: [],
      })
    case 'await-agent':
      return json({ unit: up ? 'active' : 'inactive', restarts: 0, joined: up, tail: '' })
    case 'write-manifests':
    case 'write-policies':
      return json({ written: 1 })
    case 'server-ca-hash':
      return json({ hash: 'a'.repeat(64) })
    case 'label-nodes':
      return json({ missing: '', absent: [] })
    case 'delete-nodes':
      return json({ missing: '', deleted: [] })
    case 'other-nodes':
      return json({ missing: '', others: [] })
    case 'set-aside-member':
      return json({ moved: '' })
    case 'find-leader':
      return json({ address: '' })
    case 'uncordon-nodes':
      return json({ missing: '', uncordoned: [] })
    case 'read-placement':
      return json(packedPlacement({ nodes: [] }))
    case 'drain-node':
      return json({ missing: '', gone: false, waiting: [], unmanaged: [] })
    case 'check-traffic':
      return json({ reached: false })
    case 'redirect-agent':
      return json({ restarted: false })
    case 'redirect-server':
      return json({ changed: false })
    case 'publish-kubeconfig':
      return json({ fresh: true })
    case 'server-versions':
      return up ? json({}) : { exitCode: 1, stdout: 'no API' }
    case 'cilium-values':
      return json({ packed: gzipSync('').toString('base64') })
    case 'chart-policy':
      return json({})
    case 'await-system':
      return json({ missing: [], causes: [] })
    case 'retire-manifests':
      return json({ retired: 0 })
    case 'cilium-config':
      return json({ changed: false })
    case 'cilium-rollout':
      return json({
        done: true,
        applied: true,
        desired: 6,
        updated: 6,
        available: 6,
        operators: 2,
        operatorsWanted: 2,
        unready: [],
        tail: '',
      })
    case 'check-node':
      return json({
        agent: 'OK',
        error: '',
        reached: machines.started.size - 1,
        failed: [],
        listening: [6443, 9345, 10250],
        blocked: [],
        slowestMs: 1,
        slowestTo: '',
        certificates: newCertificates(false),
        clockMs: 0,
        disk: { freePercent: 71.2, path: '/var/lib/rancher/rke2' },
        encryption: { mode: 'Disabled', peers: 0 },
        end: true,
      })
    default:
      return { exitCode: 1, stdout: `no answer for ${script}` }
  }
}

/** Counts calls by operation, as AWS would, and lets some of them fail. */
export const countCalls = (
  handlers: Handlers,
  calls: Map<string, number>,
  refusals: ReadonlyMap<string, () => AwsFault> = new Map(),
): Handlers =>
  wrapHandlers(handlers, (_, { service, operation }) => {
    if (service !== 'ec2messages') calls.set(operation, (calls.get(operation) ?? 0) + 1)
    const fault = refusals.get(operation)
    if (fault) throw fault()
  })
