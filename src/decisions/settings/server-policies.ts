import { stringify } from 'yaml'
import * as z from 'zod'
import { textOrFile } from '../../runtime/read-text-file.ts'
import type { TextFiles } from '../../runtime/text-files.ts'
import type { Rke2Settings } from '../rke2/rke2-settings.ts'
import { yamlObject } from '../values/yaml-object.ts'
import type { ClusterSpec } from './spec.ts'

const texts = z.array(z.string(), { error: 'must be a list of strings' }).optional()
const oneOf = <const Words extends readonly string[]>(...words: Words) =>
  z.enum(words, { error: `must be one of ${words.join(', ')}` })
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

// The policy travels in a command, which also needs room for the script.
const MAX_BYTES = 28_000

function faultsIn(text: string): string[] {
  const size = Buffer.byteLength(text)
  if (size > MAX_BYTES) return [`has ${size} bytes, but at most ${MAX_BYTES} are allowed`]
  const read = yamlObject(text)
  if ('fault' in read) return [read.fault]
  return (policy.safeParse(read.value).error?.issues ?? []).map((issue) =>
    [
      ...issue.path.map((part) => (typeof part === 'number' ? part + 1 : part)),
      issue.code === 'unrecognized_keys'
        ? `an audit policy has no ${issue.keys.join(', ')} here`
        : issue.message,
    ].join(': '),
  )
}

/** An audit policy of Kubernetes: the path of a file, YAML, or a mapping in a config file. Its text reaches the servers unchanged. */
export const auditPolicy = z
  .union([z.string(), z.record(z.string(), z.unknown())], {
    error: 'must be a Kubernetes audit policy, or the path of one',
  })
  .transform((given, context): string => {
    if (given === '') return ''
    const file = typeof given === 'string' ? textOrFile(given) : { text: stringify(given) }
    for (const fault of 'fault' in file ? [file.fault] : faultsIn(file.text)) context.addIssue(fault)
    return 'text' in file ? file.text : ''
  })

/** The Pod Security Standards, from the least to the most strict. */
export const POD_SECURITY = ['privileged', 'baseline', 'restricted'] as const

type Policies = Pick<ClusterSpec, 'auditPolicy' | 'podSecurity' | 'rke2Config' | 'rke2ServerConfig'>

/** The policies that servers get, each with the setting of RKE2 that names its file, and where that is by default. */
const policiesOf = ({ auditPolicy: audit, podSecurity }: Policies) =>
  [
    {
      key: 'audit-policy-file',
      path: '/etc/rancher/rke2/rke2-action-audit-policy.yaml',
      text: audit,
    },
    {
      key: 'pod-security-admission-config-file',
      path: '/etc/rancher/rke2/rke2-action-pod-security.yaml',
      text: podSecurity ? stringify(admission(podSecurity)) : '',
    },
  ].filter(({ text }) => text)

/** Files that each server needs before it starts, by path. A path in `rke2-config` replaces the default one. */
export const policyFiles = (policies: Policies): TextFiles => {
  const config = { ...policies.rke2Config, ...policies.rke2ServerConfig }
  return Object.fromEntries(
    policiesOf(policies).map(({ key, path, text }) => [String(config[key] ?? path), text]),
  )
}

/** The settings of RKE2 that name these files, unless `rke2-config` has them. */
export const policySettings = (policies: Policies): Rke2Settings =>
  Object.fromEntries(policiesOf(policies).map(({ key, path }) => [key, path]))

/** RKE2's own admission configuration, with another standard (rancher/rke2, pkg/rke2/psa.go). A label of a namespace takes precedence. */
const admission = (standard: string) => ({
  apiVersion: 'apiserver.config.k8s.io/v1',
  kind: 'AdmissionConfiguration',
  plugins: [
    {
      name: 'PodSecurity',
      configuration: {
        apiVersion: 'pod-security.admission.config.k8s.io/v1',
        kind: 'PodSecurityConfiguration',
        defaults: {
          enforce: standard,
          'enforce-version': 'latest',
          warn: standard,
          'warn-version': 'latest',
        },
        exemptions: { namespaces: ['kube-system'] },
      },
    },
  ],
})
