import { existsSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { stringify } from 'yaml'
import type { NodeConfig } from '../config/node-config.ts'
import { paths } from '../paths.ts'
import { type Flags, PSS_FILE } from './upstream-flags.ts'

type Policies = Pick<NodeConfig, 'profile' | 'auditPolicyFile' | 'podSecurityFile'>

/** RKE2's own audit policy, which logs nothing. */
const AUDIT_FILE = '/etc/rancher/rke2/audit-policy.yaml'

const auditFileOf = ({ profile, auditPolicyFile }: Policies) =>
  auditPolicyFile ?? (profile === 'cis' ? AUDIT_FILE : undefined)

/** The API server's flags for policies (rancher/rke2, pkg/executor/staticpod/staticpod.go). */
export function policyFlags(policies: Policies): Flags {
  const auditFile = auditFileOf(policies)
  return {
    'admission-control-config-file': policies.podSecurityFile ?? PSS_FILE,
    ...(policies.profile === 'cis' ? { 'service-account-extend-token-expiration': 'false' } : {}),
    ...(auditFile
      ? {
          'audit-policy-file': auditFile,
          'audit-log-maxage': '30',
          'audit-log-maxbackup': '10',
          'audit-log-maxsize': '100',
          'audit-log-path': join(paths.server, 'logs/audit.log'),
        }
      : {}),
  }
}

/** Writes the files that RKE2 has for these flags. A missing audit policy of the user's own becomes one that logs nothing. */
export async function writePolicies(policies: Policies): Promise<void> {
  await mkdir(dirname(PSS_FILE), { recursive: true })
  await writeFile(PSS_FILE, stringify(podSecurity(policies.profile)), { mode: 0o600 })
  const auditFile = auditFileOf(policies)
  if (!auditFile || existsSync(auditFile)) return
  const policy = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level: 'None' }] }
  await mkdir(dirname(auditFile), { recursive: true })
  await writeFile(auditFile, stringify(policy), { mode: 0o600 })
}

/** With `profile: cis`, pods outside of a few namespaces must meet the strictest standard (rancher/rke2, pkg/rke2/psa.go). */
function podSecurity(profile: string | undefined): object {
  const isStrict = profile === 'cis'
  const standard = isStrict ? 'restricted' : 'privileged'
  const modes = isStrict ? ['enforce', 'audit', 'warn'] : ['enforce']
  return {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AdmissionConfiguration',
    plugins: [
      {
        name: 'PodSecurity',
        configuration: {
          apiVersion: 'pod-security.admission.config.k8s.io/v1',
          kind: 'PodSecurityConfiguration',
          defaults: Object.fromEntries(
            modes.flatMap((mode) => [
              [mode, standard],
              [`${mode}-version`, 'latest'],
            ]),
          ),
          exemptions: {
            usernames: [],
            runtimeClasses: [],
            namespaces: isStrict ? ['kube-system', 'compliance-operator-system', 'tigera-operator'] : [],
          },
        },
      },
    ],
  }
}
