import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { build } from 'esbuild'
import { target, textLoaders } from '../../../../bin/build/esbuild-options.ts'
import { ensureEtcd } from '../../../src/host/tools/etcd.ts'
import { type KubernetesBinaries, minorOf } from '../../../src/host/tools/kubernetes/binaries.ts'
import { ensureKubernetesClients } from '../../../src/host/tools/kubernetes-clients.ts'
import { buildArtifacts } from '../../../src/simulated-rke2/artifacts.ts'

// Relative to the root of the repository, because benchmarks bundle this file elsewhere.
const SCRIPT = resolve('local-cloud/test/contract/rke2/sandbox.sh')
const CHARTS = resolve('local-cloud/src/simulated-rke2/helm/charts')
const ENTRY = resolve('local-cloud/src/simulated-rke2/main.ts')

/** A node of a private VPC in Linux namespaces. */
export interface SandboxNode {
  name: string
  address: string
  /** Runs bash on the node. @throws Error when it fails */
  bash(script: string): string
  /** Starts `rke2 <role>` with this config.yaml; its journal is /run/rke2.log. */
  start(role: 'server' | 'agent', config: string): void
  journal(): string
  stop(how: keyof typeof WAYS): void
}

export interface Sandbox {
  node(name: string, address: string): Promise<SandboxNode>
  destroy(): void
}

/** Needs root: namespaces, a bridge, veth pairs. `kubernetes` has the upstream programs; default: the light engine. */
export async function createSandbox(kubernetes?: KubernetesBinaries, speed = 20): Promise<Sandbox> {
  const directory = mkdtempSync(join(tmpdir(), 'rke2-sandbox-'))
  const program = join(directory, 'rke2.js')
  await build({
    entryPoints: [ENTRY],
    bundle: true,
    platform: 'node',
    format: 'esm',
    target,
    outfile: program,
    loader: textLoaders,
    banner: {
      js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);",
    },
    logLevel: 'error',
  })
  const charts = join(directory, 'charts')
  cpSync(CHARTS, charts, { recursive: true })
  const release = join(directory, 'release')
  const version = `${kubernetes?.version ?? 'v1.35.4'}+rke2r1`
  await buildArtifacts({ version, directory: release, program, charts, arch: 'amd64' })
  const settings = { speed, controlPlane: kubernetes === undefined ? 'light' : 'upstream' }
  const { helm } = ensureKubernetesClients(() => undefined)
  const { etcd, etcdctl } = ensureEtcd(() => undefined)
  const children: ChildProcess[] = []
  const hold = async (arguments_: readonly string[], file: string) => {
    const child = spawn(SCRIPT, [directory, ...arguments_], {
      stdio: 'ignore',
      env: {
        ...process.env,
        PROGRAM: program,
        HELM: helm,
        ETCD: etcd,
        ETCDCTL: etcdctl,
        SETTINGS: JSON.stringify(settings),
        ...(kubernetes && { KUBERNETES: kubernetes.directory, MINOR: minorOf(kubernetes.version) }),
      },
    })
    children.push(child)
    await until(() => existsSync(join(directory, file)), file)
    return child
  }
  const vpc = await hold(['vpc'], 'vpc.ready')
  return {
    async node(name, address) {
      const parent = await hold(['node', name, address], `${name}.wait`)
      const pid = execFileSync('pgrep', ['-P', String(parent.pid)], { encoding: 'utf8' }).split('\n')[0] ?? ''
      const inVpc = (...command: string[]) =>
        execFileSync('nsenter', ['-t', String(vpc.pid), '-n', 'ip', 'link', ...command])
      inVpc('add', `v${name}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', pid)
      inVpc('set', `v${name}`, 'master', 'vpc', 'up')
      await until(() => existsSync(join(directory, `${name}.ready`)), `${name}.ready`)
      return nodeAt(name, address, pid, release, directory)
    },
    destroy() {
      for (const child of children.reverse()) child.kill('SIGKILL')
      rmSync(directory, { recursive: true, force: true })
    },
  }
}

const WAYS = {
  SIGTERM: 'kill $(cat /run/rke2.pid)',
  SIGKILL: 'kill -9 $(cat /run/rke2.pid)',
  killall: 'PATH=/run/bin:$PATH /run/rke2/bin/rke2-killall.sh 2>/run/killall.log',
  // Kill all processes except those that hold the sandbox. Some exit earlier, and processes started in the meantime
  // are killed in the next round.
  'power loss': `
    for round in 1 2 3; do
      for process in /proc/[0-9]*; do
        pid=\${process#/proc/}
        [ $pid = 1 ] || [ $pid = $$ ] || [ "$(cat $process/comm)" = sleep ] || kill -9 $pid || :
      done
    done 2>/dev/null
    rm -rf /run/k3s`,
} as const

function nodeAt(name: string, address: string, pid: string, release: string, directory: string): SandboxNode {
  const bash = (script: string) =>
    execFileSync('nsenter', ['-t', pid, '-m', '-n', '-p', '-u', 'bash', '-euc', script], {
      encoding: 'utf8',
      timeout: 60_000,
    })
  return {
    name,
    address,
    bash,
    start(role, config) {
      const file = join(directory, `${name}.yaml`)
      writeFileSync(file, config)
      bash(`
        mkdir -p /var/lib/rancher/rke2/agent/images /run/rke2
        tar -xzf ${release}/rke2.linux-amd64.tar.gz -C /run/rke2
        printf '#!/bin/sh\n[ "$1" = stop ] && kill $(cat /run/rke2.pid) 2>/dev/null\n' >/run/bin/systemctl
        chmod +x /run/bin/systemctl
        cp ${release}/rke2-images-core*.tar.zst /var/lib/rancher/rke2/agent/images/1-core.tar.zst
        cp ${release}/rke2-images-cilium*.tar.zst /var/lib/rancher/rke2/agent/images/2-cilium.tar.zst
        cp ${file} /etc/rancher/rke2/config.yaml
        cd /
        PATH=/run/bin:$PATH setsid /run/rke2/bin/rke2 ${role} >>/run/rke2.log 2>&1 </dev/null &
        echo $! >/run/rke2.pid`)
    },
    stop: (how) => void bash(WAYS[how]),
    journal: () => readFileSync(`/proc/${pid}/root/run/rke2.log`, 'utf8'),
  }
}

/** Polls every 100 ms. @throws Error with `what` and the last value of `seen` after `seconds` */
export async function until(
  probe: () => boolean,
  what: string,
  seconds = 60,
  seen = () => '',
): Promise<void> {
  const deadline = Date.now() + seconds * 1000
  while (Date.now() < deadline) {
    if (probe()) return
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
  throw new Error(`${what}: not within ${seconds} s ${seen()}`)
}
