import { ciliumScalar, valuesText } from '../../decisions/cilium/cilium-values.ts'
import { DEFAULT_MINOR } from '../../decisions/rke2/default-minor.ts'
import { registriesInput, registriesScalar } from '../../decisions/rke2/registries.ts'
import { rke2ConfigFile, rke2Scalar } from '../../decisions/rke2/rke2-config-file.ts'
import { choice, flag, httpUrl, labels, taints } from '../../decisions/values/values.ts'
import { RELEASES, versionInput } from '../../decisions/values/version.ts'
import { isObject } from '../../decisions/values/yaml-object.ts'
import { manifestsInput } from '../values/manifests.ts'
import { admissionScalar, podSecurity } from '../values/pod-security.ts'
import { auditPolicy, auditScalar } from '../values/server-policies.ts'
import {
  ALWAYS,
  NEW_CLUSTER,
  OF_THE_SITE,
  ON_JOIN,
  RESTART,
  SERVER_PHASES,
  type Setting,
  UNLESS_ISOLATED,
} from './setting.ts'

/** RKE2 reads both 644 and 0644 as octal. */
function withCanonicalMode(file: unknown): unknown {
  const key = 'write-kubeconfig-mode'
  return isObject(file) && key in file ? { ...file, [key]: Number(file[key]) } : file
}

function hasCisProfile(stored: Readonly<Record<string, unknown>>): boolean {
  const files = [stored['rke2-config'], stored['rke2-server-config']].filter(isObject)
  return String(Object.assign({}, ...files).profile).startsWith('cis')
}

/** RKE2 and Cilium. */
export const rke2Settings = {
  'rke2-version': {
    // The default is applied when the version of a new cluster is resolved. Here it would look like an order to existing clusters.
    schema: versionInput.optional(),
    description: `RKE2 version: \`stable\`, \`latest\`, a minor version (v1.35), or an exact one (v1.35.4+rke2r1). v1.35.4 means v1.35.4+rke2r1. A running cluster is upgraded if it has another minor or exact version, and never for a channel or a new patch. Default: the version of the existing cluster, otherwise the latest patch of ${DEFAULT_MINOR}.`,
    onChange: 'not-kept',
    inCopy: 'same',
    actions: ['provision-nodes', 'bake-image', 'local'],
  },
  'channel-url': {
    schema: httpUrl.prefault('https://update.rke2.io/v1-release/channels'),
    description: 'URL of RKE2’s release channels.',
    isFreeText: true,
    onChange: 'applied',
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['provision-nodes', 'upgrade', 'bake-image'],
  },
  'artifact-url': {
    schema: httpUrl.prefault(RELEASES),
    description: 'Base URL from which nodes download RKE2, as <version>/<file>.',
    isFreeText: true,
    onChange: 'applied',
    unset: 'its-default',
    inRestore: ALWAYS,
    inCopy: 'free',
    actions: ['provision-nodes', ...SERVER_PHASES, 'join-agents', 'upgrade', 'bake-image'],
  },
  'server-taints': {
    schema: taints.prefault('CriticalAddonsOnly=true:NoExecute'),
    description:
      'Taints for servers, as key=value:Effect, or `none`. RKE2’s install Jobs must tolerate these taints. Ignored without agents, except in an isolated restore.',
    onChange: ON_JOIN,
    unset: 'its-default',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'verify-ha', 'local'],
    // Without agents `spec` has no taints, but existing servers keep theirs.
    stored: { isVerbatim: true, ifUnknown: [] },
  },
  'server-labels': {
    schema: labels.prefault(''),
    description: 'Labels for servers, as key=value.',
    onChange: ON_JOIN,
    unset: 'none',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'verify-ha', 'local'],
  },
  'agent-labels': {
    schema: labels.prefault(''),
    description: 'Labels for agents, as key=value.',
    onChange: ON_JOIN,
    unset: 'none',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['join-agents', 'verify-ha', 'local'],
  },
  'agent-taints': {
    schema: taints.prefault(''),
    description: 'Taints for agents, as key=value:Effect.',
    onChange: ON_JOIN,
    unset: 'none',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['join-agents', 'verify-ha', 'local'],
  },
  'rke2-config': {
    schema: rke2ConfigFile().prefault(''),
    readScalar: rke2Scalar,
    description:
      'RKE2’s config.yaml for all nodes, as YAML or a file path. Agents get only the keys that apply to them.',
    onChange: RESTART,
    unset: 'none',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'join-agents', 'upgrade', 'local'],
    canonical: withCanonicalMode,
  },
  'rke2-server-config': {
    schema: rke2ConfigFile('server').prefault(''),
    readScalar: rke2Scalar,
    description: 'Overrides of `rke2-config` for servers. `key+` appends to a list.',
    onChange: RESTART,
    unset: 'none',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'upgrade', 'local'],
    canonical: withCanonicalMode,
  },
  'rke2-agent-config': {
    schema: rke2ConfigFile('agent').prefault(''),
    readScalar: rke2Scalar,
    description: 'Overrides of `rke2-config` for agents. `key+` appends to a list.',
    onChange: RESTART,
    unset: 'none',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['join-agents', 'upgrade', 'local'],
  },
  registries: {
    schema: registriesInput.prefault(''),
    readScalar: registriesScalar,
    description: 'RKE2’s registries.yaml, with mirrors and passwords, as YAML or a file path.',
    isFreeText: true,
    onChange: { ...ON_JOIN, storedApart: true },
    unset: 'none',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['provision-nodes', ...SERVER_PHASES, 'join-agents', 'local'],
    steps: ['bootstrap-first-server'],
  },
  'audit-policy': {
    schema: auditPolicy.prefault(''),
    readScalar: auditScalar,
    description: 'Kubernetes audit policy, as YAML or a file path.',
    ifOmitted: (policy) => Boolean(policy) && 'its default would end the audit log',
    isFreeText: true,
    onChange: RESTART,
    unset: 'none',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'upgrade', 'local'],
  },
  'pod-security': {
    schema: podSecurity.optional(),
    readScalar: admissionScalar,
    description:
      'Pod Security Standard for unlabelled namespaces: `privileged`, `baseline` or `restricted`. Also takes an admission configuration, as YAML or a file path. Default: `privileged`, or `restricted` with RKE2’s CIS profile.',
    isFreeText: true,
    onChange: {
      advice:
        'create a new cluster, or set it per namespace with kubectl label namespace NAME pod-security.kubernetes.io/enforce=baseline',
      fixed: true,
      implied: (stored) => (hasCisProfile(stored) ? 'restricted' : 'privileged'),
    },
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'local'],
  },
  manifests: {
    schema: manifestsInput.prefault(''),
    description:
      'Manifests to apply: a directory, a file or YAML. A later run applies the files that have changed. `none` withdraws those that could not be applied.',
    onChange: 'not-kept',
    unset: 'none',
    inCopy: 'same',
    actions: ['bootstrap-first-server', 'local'],
    valueName: 'PATH|YAML',
  },
  storage: {
    schema: choice('local', 'ebs', 'none').prefault('local'),
    description:
      'Default StorageClass of a new cluster. `local`: directories on the nodes. `ebs`: EBS volumes, deleted with the cluster unless their reclaim policy is Retain. `none`: install your own.',
    onChange: {
      advice: 'create a new cluster with another cluster-name, or change the StorageClass with kubectl',
      fixed: true,
    },
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['provision-nodes', 'bootstrap-first-server', 'local'],
    steps: ['bootstrap-first-server'],
  },
  'cloud-provider': {
    schema: choice('none', 'aws').prefault('none'),
    description:
      '`none` or `aws`. With `aws`, each LoadBalancer Service gets a load balancer, which is deleted with the cluster. Only for a new cluster.',
    onChange: NEW_CLUSTER,
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['provision-nodes', 'bootstrap-first-server', 'local'],
    steps: ['bootstrap-first-server'],
  },
  join: {
    schema: choice('parallel', 'serial').prefault('parallel'),
    description: 'Whether servers start together (`parallel`) or one after another (`serial`).',
    onChange: 'not-kept',
    inCopy: 'same',
    actions: ['join-servers', 'local'],
  },
  hubble: {
    schema: flag.prefault('true'),
    description: 'Enable Cilium’s Hubble, with relay and UI.',
    onChange: 'applied',
    unset: 'its-default',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: ['provision-nodes', 'bootstrap-first-server', 'install-cilium', 'local'],
    steps: ['install-cilium'],
  },
  wireguard: {
    schema: flag.optional(),
    description: 'Encrypt pod traffic with WireGuard. Default: `true`, or `false` with Tailscale.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: (isOn) => isOn === true && 'its default would end the encryption of pod traffic',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: ['provision-nodes', 'bootstrap-first-server', 'install-cilium', 'verify-ha'],
    steps: ['install-cilium'],
  },
  'cilium-values': {
    schema: valuesText.prefault(''),
    readScalar: ciliumScalar,
    description: 'Helm values or a HelmChartConfig for rke2-cilium, as YAML or a file path.',
    onChange: 'applied',
    unset: 'none',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: ['bootstrap-first-server', 'install-cilium', 'local'],
    steps: ['install-cilium'],
  },
} as const satisfies Record<string, Setting>
