import * as z from 'zod'
import { goScalar } from '../../decisions/values/go-scalar.ts'
import type { ScalarReader } from '../../decisions/values/read-yaml.ts'
import { textOrMapping } from '../../decisions/values/values.ts'
import { writeYaml } from '../../decisions/values/write-yaml.ts'
import { isFile } from '../../runtime/read-text-file.ts'
import { oneOf, policyText, texts } from './policy-text.ts'

/** The Pod Security Standards, from the least to the most strict. */
const STANDARDS = ['privileged', 'baseline', 'restricted'] as const
const isStandard = (given: unknown): given is string => STANDARDS.some((one) => one === given)

const level = oneOf(...STANDARDS).optional()
const version = z
  .string({ error: 'must be latest, or a version such as v1.35' })
  .regex(/^(latest|v1\.\d+)$/, 'must be latest, or a version such as v1.35')
  .optional()
const oneVersionOf = (group: string, ...versions: string[]) =>
  oneOf(...versions.map((one) => `${group}.config.k8s.io/${one}`))

/** The API server does not start with another one (pod-security-admission, admission/api/validation). */
const configuration = z
  .strictObject({
    apiVersion: oneVersionOf('pod-security.admission', 'v1', 'v1beta1'),
    kind: z.literal('PodSecurityConfiguration', { error: 'must be PodSecurityConfiguration' }),
    defaults: z
      .strictObject({
        enforce: level,
        'enforce-version': version,
        audit: level,
        'audit-version': version,
        warn: level,
        'warn-version': version,
      })
      .nullish(),
    exemptions: z
      .strictObject({
        usernames: texts.nullable(),
        runtimeClasses: texts.nullable(),
        namespaces: texts.nullable(),
      })
      .nullish(),
  })
  .superRefine(({ defaults, exemptions }, context) => {
    const add = (list: string, message: string) =>
      context.addIssue({ code: 'custom', path: ['exemptions', list], message })
    if (
      (defaults?.enforce ?? 'privileged') !== 'privileged' &&
      !exemptions?.namespaces?.includes('kube-system')
    )
      add('namespaces', 'must include kube-system, or Cilium can’t start')
    for (const [list, names] of Object.entries(exemptions ?? {}))
      for (const twice of new Set(names?.filter((name, at) => names.indexOf(name) < at)))
        add(list, `has ${twice} twice`)
    for (const name of exemptions?.namespaces ?? [])
      if (!/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name))
        add('namespaces', `${name} is not the name of a namespace. Patterns don’t work`)
  })

const plugin = z
  .strictObject({
    name: z.string({ error: 'must be the name of an admission plugin' }),
    path: z
      .literal('', { error: 'the servers don’t have that file. Put its content under configuration' })
      .optional(),
    configuration: z.unknown(),
  })
  .superRefine((given, context) => {
    if (given.name !== 'PodSecurity' || given.path) return
    for (const issue of configuration.safeParse(given.configuration).error?.issues ?? [])
      context.addIssue({ ...issue, path: ['configuration', ...issue.path] })
  })

const admission = z.strictObject({
  apiVersion: oneVersionOf('apiserver', 'v1'),
  kind: z.literal('AdmissionConfiguration', {
    error:
      'must be AdmissionConfiguration. A PodSecurityConfiguration goes under plugins, as the configuration of PodSecurity',
  }),
  plugins: z
    .array(plugin, { error: 'must be a list' })
    .refine((all) => all.some(({ name }) => name === 'PodSecurity'), 'must include PodSecurity'),
})

/** Exempt names such as `no` and `123` are text. */
export const admissionScalar: ScalarReader = (source, path) =>
  path.at(-3) === 'exemptions' ? source : goScalar(source)

const admissionText = policyText({
  schema: admission,
  readScalar: admissionScalar,
  noun: 'an admission file',
})

/** The name of a Pod Security Standard, or the text of an admission file. */
export const podSecurity = textOrMapping(
  'must be privileged, baseline, restricted or an admission file',
).transform((given, context): string => {
  if (isStandard(given)) return given
  const isWord = typeof given === 'string' && /^[\w-]*$/.test(given) && !isFile(given)
  const read = isWord ? undefined : admissionText.safeParse(given)
  const faults = read
    ? (read.error?.issues.map(({ message }) => message) ?? [])
    : ['must be privileged, baseline, restricted or an admission file']
  for (const fault of faults) context.addIssue(fault)
  return read?.data ?? ''
})

/** The file for a value of `pod-security`. */
export const admissionFile = (value: string): string =>
  isStandard(value) ? writeYaml(withStandard(value)) : value

/** RKE2's own admission configuration, with another standard (rancher/rke2, pkg/rke2/psa.go). A label of a namespace takes precedence. */
const withStandard = (standard: string) => ({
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
