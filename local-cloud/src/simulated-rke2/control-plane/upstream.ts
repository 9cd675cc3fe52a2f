import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { paths } from '../paths.ts'
import { cloudController } from './cloud-controller.ts'
import type { ControlPlane, ControlPlaneContext, ServerApi } from './control-plane.ts'
import { rke2Kinds, rke2Objects } from './rke2-objects.ts'
import { policyFlags, writePolicies } from './server-policies.ts'
import { apiServerFlags, controllerManagerFlags, schedulerFlags, toArguments } from './upstream-flags.ts'

/** The upstream kube-apiserver, kube-controller-manager and kube-scheduler, unmodified, with this server's etcd member. */
export function upstreamControlPlane(
  programs: string,
  { config, version, speed, scale }: ControlPlaneContext,
  api: ServerApi,
): ControlPlane {
  const { critical } = config
  // The user's own arguments are not changed by `speed`.
  const own = (name: string) => config.componentArguments[`${name}-arg`]
  const program = (name: string) => join(programs, name)
  return {
    kind: 'upstream',
    commands: {
      'kube-apiserver': [
        program('kube-apiserver'),
        ...toArguments({
          ...apiServerFlags(critical),
          ...policyFlags(config),
          'advertise-address': config.nodeIp,
          ...own('kube-apiserver'),
        }),
      ],
      'kube-controller-manager': [
        program('kube-controller-manager'),
        ...toArguments({ ...controllerManagerFlags(critical, speed), ...own('kube-controller-manager') }),
      ],
      'kube-scheduler': [
        program('kube-scheduler'),
        ...toArguments({ ...schedulerFlags(speed), ...own('kube-scheduler') }),
      ],
      'cloud-controller-manager': [],
    },
    async prepare() {
      await writeKubeconfigs()
      await writePolicies(config)
    },
    prerequisites: rke2Objects(version),
    kinds: rke2Kinds,
    accompany: (signal) => cloudController(api('client-rke2-cloud-controller'), scale, signal),
  }
}

async function writeKubeconfigs(): Promise<void> {
  await writeKubeconfig('controller', 'client-controller')
  await writeKubeconfig('scheduler', 'client-scheduler')
  await writeKubeconfig('cloud-controller', 'client-rke2-cloud-controller')
}

async function writeKubeconfig(name: string, certificate: string): Promise<void> {
  const tls = (file: string) => join(paths.tls, file)
  const text = stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name: 'local',
        cluster: { server: 'https://127.0.0.1:6443', 'certificate-authority': tls('server-ca.crt') },
      },
    ],
    contexts: [{ name: 'Default', context: { cluster: 'local', namespace: 'default', user: 'user' } }],
    'current-context': 'Default',
    users: [
      {
        name: 'user',
        user: {
          'client-certificate': tls(`${certificate}.crt`),
          'client-key': tls(`${certificate}.key`),
        },
      },
    ],
  })
  await writeFile(join(paths.server, 'cred', `${name}.kubeconfig`), text, { mode: 0o600 })
}
