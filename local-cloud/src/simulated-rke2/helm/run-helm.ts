import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { runCommand } from '../kubelet/command.ts'
import type { PodCredentials } from '../kubelet/pod-credentials.ts'

export interface ChartRelease {
  name: string
  /** The chart's directory. */
  chart: string
  /** Contents of values files. Later ones take precedence. */
  values: readonly string[]
}

interface Token {
  ca: string
  token: string
}

const NAMESPACE = 'kube-system'

/** Renders a chart with the real Helm, without an API server. @throws Error with Helm's message */
export const templateChart = (helm: string, release: ChartRelease): Promise<string> =>
  withFiles(release, (home, files) =>
    runHelm(helm, home, ['template', release.name, release.chart, '--namespace', NAMESPACE, ...files]),
  )

/** Installs or upgrades a release with the real Helm, as a service account. @throws Error with Helm's message */
export const installChart = (
  helm: string,
  release: ChartRelease,
  server: string,
  credentials: Token,
): Promise<string> =>
  withFiles(release, async (home, files) => {
    const where = await clusterFlags(home, server, credentials)
    return runHelm(helm, home, ['upgrade', '--install', release.name, release.chart, ...where, ...files])
  })

/** Deletes a release and its objects with the real Helm. @throws Error with Helm's message */
export const uninstallChart = (
  helm: string,
  name: string,
  server: string,
  credentials: Token,
): Promise<string> =>
  withFiles({ values: [] }, async (home) =>
    runHelm(helm, home, ['uninstall', name, ...(await clusterFlags(home, server, credentials))]),
  )

async function clusterFlags(home: string, server: string, { ca, token }: Token): Promise<string[]> {
  const kubeconfig = join(home, 'kubeconfig')
  await writeFile(kubeconfig, kubeconfigOf(server, ca, token), { mode: 0o600 })
  return ['--namespace', NAMESPACE, '--kubeconfig', kubeconfig]
}

/** Whether these are service account credentials, which only the upstream API server supports. */
export const isToken = (credentials: PodCredentials): credentials is Token => 'token' in credentials

async function withFiles(
  { values }: Pick<ChartRelease, 'values'>,
  work: (home: string, files: string[]) => Promise<string>,
): Promise<string> {
  const home = await mkdtemp('/tmp/helm-')
  try {
    const files = values.map(async (text, index) => {
      const file = join(home, `values-${index}.yaml`)
      await writeFile(file, text, { mode: 0o600 })
      return ['--values', file]
    })
    return await work(home, (await Promise.all(files)).flat())
  } finally {
    await rm(home, { recursive: true, force: true })
  }
}

/** Helm caches API discovery in its home directory, which `env` sets for this process. */
const runHelm = (helm: string, home: string, args: readonly string[]): Promise<string> =>
  runCommand('env', ['-i', `HOME=${home}`, helm, ...args])

const kubeconfigOf = (server: string, ca: string, token: string) =>
  stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name: 'local',
        cluster: { server, 'certificate-authority-data': Buffer.from(ca).toString('base64') },
      },
    ],
    contexts: [{ name: 'local', context: { cluster: 'local', user: 'helm' } }],
    'current-context': 'local',
    users: [{ name: 'helm', user: { token } }],
  })
