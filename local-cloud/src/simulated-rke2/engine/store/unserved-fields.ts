import { INGRESS_IMAGE } from '../../helm/ingress.ts'
import type { DaemonSet, Deployment, Job, KubeObject, PodSpec, PodTemplate } from '../kubernetes.ts'

type Fields = Readonly<Record<string, unknown>>

const ofPod = (spec: PodSpec = {}): Fields => ({
  'affinity.podAffinity': spec.affinity?.podAffinity,
  topologySpreadConstraints: spec.topologySpreadConstraints?.length,
  // The kubelet answers on those of ingress controllers only.
  'containers.ports.hostPort': spec.containers?.some(
    ({ image = '', ports }) => !INGRESS_IMAGE.test(image) && ports?.some(({ hostPort }) => hostPort),
  ),
})

const ofTemplate = (template: PodTemplate | undefined): Fields =>
  Object.fromEntries(
    Object.entries(ofPod(template?.spec)).map(([field, value]) => [`template.spec.${field}`, value]),
  )

const ofDeployment = ({ spec }: Deployment): Fields => ({
  paused: spec.paused,
  'strategy.type': spec.strategy?.type !== 'RollingUpdate',
  ...ofTemplate(spec.template),
})

const ofDaemonSet = ({ spec }: DaemonSet): Fields => ({
  'updateStrategy.type': spec.updateStrategy?.type !== 'RollingUpdate',
  ...ofTemplate(spec.template),
})

const ofJob = ({ spec }: Job): Fields => ({
  activeDeadlineSeconds: spec.activeDeadlineSeconds,
  completions: spec.completions !== 1,
  parallelism: spec.parallelism !== 1,
  suspend: spec.suspend,
  ttlSecondsAfterFinished: spec.ttlSecondsAfterFinished !== undefined,
  'template.spec.restartPolicy': spec.template.spec.restartPolicy !== 'OnFailure',
  ...ofTemplate(spec.template),
})

const ofService = ({
  type = 'ClusterIP',
  sessionAffinity = 'None',
  internalTrafficPolicy,
  externalIPs,
}: Fields): Fields => ({
  type: type !== 'ClusterIP',
  sessionAffinity: sessionAffinity !== 'None',
  internalTrafficPolicy: internalTrafficPolicy === 'Local',
  externalIPs,
})

/**
 * A field of the object's spec that has an effect upstream but not in this engine, or undefined. Accepting such a
 * field would be misleading. Defaults must already be set.
 */
export function unservedField(object: KubeObject): string | undefined {
  const fields = fieldsOf(object)
  const found = Object.keys(fields).find((field) => fields[field])
  return found && `spec.${found}`
}

function fieldsOf(object: KubeObject): Fields {
  switch (object.kind) {
    case 'Pod':
      return ofPod(object.spec as PodSpec)
    case 'Deployment':
      return ofDeployment(object as Deployment)
    case 'DaemonSet':
      return ofDaemonSet(object as DaemonSet)
    case 'Service':
      return ofService((object.spec ?? {}) as Fields)
    case 'Job':
      return ofJob(object as Job)
    default:
      return {}
  }
}
