import * as z from 'zod'
import type { Rke2Settings } from '../../decisions/rke2/rke2-settings.ts'
import { goScalar } from '../../decisions/values/go-scalar.ts'
import type { ScalarReader } from '../../decisions/values/read-yaml.ts'
import type { TextFiles } from '../../runtime/text-files.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { admissionFile } from './pod-security.ts'
import { oneOf, policyText, texts } from './policy-text.ts'

const stages = z
  .array(oneOf('RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'), {
    error: 'must be a list',
  })
  .optional()

const rule = z
  .strictObject({
    level: oneOf('None', 'Metadata', 'Request', 'RequestResponse'),
    users: texts,
    userGroups: texts,
    verbs: texts,
    namespaces: texts,
    resources: z
      .array(
        z
          .strictObject({
            group: z
              .string()
              .regex(/^[a-z0-9.-]*$/, 'must be an API group without its version')
              .optional(),
            resources: texts,
            resourceNames: texts,
          })
          .refine(({ resources, resourceNames }) => !resourceNames?.length || resources?.length, {
            error: 'resourceNames needs resources',
          }),
        { error: 'must be a list' },
      )
      .optional(),
    nonResourceURLs: z
      .array(z.string().regex(/^(\*|\/[^*]*\*?)$/, 'must begin with /, and may have one * at its end'))
      .optional(),
    omitStages: stages,
    omitManagedFields: z.boolean().optional(),
  })
  .refine((one) => !one.nonResourceURLs?.length || !(one.resources?.length || one.namespaces?.length), {
    error: 'nonResourceURLs can’t be combined with resources or namespaces',
  })

/** The rules of the API server, which does not start with another policy (apiserver/pkg/apis/audit/validation/validation.go). */
const policy = z.strictObject({
  apiVersion: z.literal('audit.k8s.io/v1', { error: 'must be audit.k8s.io/v1' }),
  kind: z.literal('Policy', { error: 'must be Policy' }),
  metadata: z.unknown().optional(),
  omitStages: stages,
  omitManagedFields: z.boolean().optional(),
  rules: z.array(rule, { error: 'must be a list of rules' }).min(1, 'needs at least one rule'),
})

/** Names such as `no` and `123` are text. */
export const auditScalar: ScalarReader = (source, path) =>
  ['omitManagedFields', 'generation'].includes(String(path.at(-1))) ? goScalar(source) : source

/** An audit policy of Kubernetes. */
export const auditPolicy = policyText({ schema: policy, readScalar: auditScalar, noun: 'an audit policy' })

type ServerPolicies = Pick<ClusterSpec, 'auditPolicy' | 'podSecurity' | 'rke2Config' | 'rke2ServerConfig'>

/** The policies that servers get, each with the setting of RKE2 that names its file, and where that is by default. */
const policiesOf = ({ auditPolicy: audit, podSecurity }: ServerPolicies) =>
  [
    {
      key: 'audit-policy-file',
      path: '/etc/rancher/rke2/rke2-action-audit-policy.yaml',
      text: audit,
    },
    {
      key: 'pod-security-admission-config-file',
      path: '/etc/rancher/rke2/rke2-action-pod-security.yaml',
      text: podSecurity ? admissionFile(podSecurity) : '',
    },
  ].filter(({ text }) => text)

/** Files that each server needs before it starts, by path. A path in `rke2-config` replaces the default one. */
export const policyFiles = (policies: ServerPolicies): TextFiles => {
  const config = { ...policies.rke2Config, ...policies.rke2ServerConfig }
  return Object.fromEntries(
    policiesOf(policies).map(({ key, path, text }) => [String(config[key] ?? path), text]),
  )
}

/** The settings of RKE2 that name these files, unless `rke2-config` has them. */
export const policySettings = (policies: ServerPolicies): Rke2Settings =>
  Object.fromEntries(policiesOf(policies).map(({ key, path }) => [key, path]))
