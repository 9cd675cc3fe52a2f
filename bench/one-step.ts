import { execFileSync } from 'node:child_process'
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { hostArchitecture } from '../local-cloud/src/launcher/releases/architecture.ts'
import { ciliumImages, RELEASE_VERSION } from '../local-cloud/src/launcher/releases/release-files.ts'
import { assembleRelease } from '../local-cloud/src/rke2/artifacts/assemble-release.ts'
import { dist } from '../test/e2e/cloud.ts'
import { startJob } from '../test/e2e/job.ts'
import { type LocalRunner, startLocalRunner } from '../test/e2e/local-runner.ts'
import { treeOf } from '../test/e2e/process-tree.ts'

const arch = hostArchitecture()
const KUBECTL = '/var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml'
/** When the node became ready, in whole seconds, and when the process of RKE2 started. Both as seconds since the epoch. */
const MOMENTS = `date +%s -d "$(${KUBECTL} get nodes -o 'jsonpath={.items[0].status.conditions[?(@.type=="Ready")].lastTransitionTime}')"
awk -v now="$(date +%s.%N)" 'NR == 1 { up = $1 } NR == 2 { printf "%.2f\\n", now - up + $22 / 100 }' /proc/uptime "/proc/$(pgrep -ox rke2)/stat"`

/** As a tar archive in base64. Cilium's values come from the API, because the node does not keep their manifest. */
const CONFIGURATION = `values=/var/lib/rancher/rke2/server/manifests/values.yaml
mkdir -p "/tmp/copy$(dirname $values)"
${KUBECTL} -n kube-system get helmchartconfig rke2-cilium -o json | python3 -c 'import json, sys
found = json.load(sys.stdin)
json.dump({**found, "metadata": {"name": "rke2-cilium", "namespace": "kube-system"}}, sys.stdout)' >/tmp/copy$values
tar -c --exclude rke2.yaml -C / etc/rancher/rke2 -C /tmp/copy .$values | base64`

/** @returns seconds, for each run */
export async function measureOneStep(releases: string, runs: number, showsLog = false) {
  const directory = mkdtempSync(join(tmpdir(), 'one-step-'))
  await completeRelease(releases, directory)
  const runner = await startLocalRunner(directory)
  try {
    const results = []
    for (let left = runs; left > 0; left--) {
      const { configuration, ...step } = await runStep(runner, showsLog)
      results.push({ ...step, ...(await startByHand(runner, directory, configuration)) })
    }
    return results
  } finally {
    runner.stop()
    rmSync(directory, { recursive: true })
  }
}

/** A published release has Cilium's images. For another one they are built here, so that neither side is charged for that. */
async function completeRelease(releases: string, directory: string): Promise<void> {
  const [version] = readdirSync(releases)
    .filter((name) => RELEASE_VERSION.test(name))
    .sort()
  if (!version) throw new Error(`${releases} has no release`)
  const [genuine, target] = [join(releases, version), join(directory, version)]
  if (existsSync(join(genuine, ciliumImages(arch)))) return symlinkSync(genuine, target)
  await assembleRelease({ genuine, directory: target, program: join(dist, 'local-cloud/rke2.js'), arch })
}

const secondsAfter = (started: number, moments: string) =>
  moments
    .trim()
    .split('\n')
    .slice(-2)
    .map((moment) => Number(moment) - started) as [number, number]

/** With an empty cache, as on GitHub's runners. */
async function runStep(runner: LocalRunner, showsLog: boolean) {
  const job = startJob(runner.env, runner.enter)
  try {
    const started = Date.now() / 1000
    const step = await job.uses('cluster', {
      cloud: 'local',
      'artifact-url': runner.mirror,
      'rke2-version': runner.versions[0] ?? '',
      'wait-for': 'nodes',
      hubble: 'false',
    })
    const ended = Date.now() / 1000 - started
    if (step.exitCode) throw new Error(step.log)
    if (showsLog) console.error(step.log)
    const { cloud } = JSON.parse(readFileSync(join(job.directory, 'rke2-action/local-cloud.json'), 'utf8'))
    const onNode = (script: string) =>
      execFileSync('nsenter', ['--target', rke2Below(cloud.process.pid), '--all', 'bash', '-ec', script], {
        encoding: 'utf8',
      })
    const [ready, installed] = secondsAfter(started, onNode(MOMENTS))
    const configuration = onNode(CONFIGURATION)
    return { ready, installed, ended, configuration }
  } finally {
    await job.post('cancelled')
    await job.end()
  }
}

function rke2Below(launcher: number): string {
  const pids = treeOf(launcher).map((process) => process.split(':')[0] ?? '')
  return (
    pids.find(
      (pid) => existsSync(`/proc/${pid}`) && readFileSync(`/proc/${pid}/comm`, 'utf8') === 'rke2\n',
    ) ?? ''
  )
}

/** RKE2's air-gap installation (docs.rke2.io/install/airgap) with the step's configuration, on a machine that is running already. */
async function startByHand(runner: LocalRunner, releases: string, configuration: string) {
  const script = `set -e
date +%s.%N
mkdir -p /root/artifacts /var/lib/rancher/rke2/agent/images && cd /root/artifacts
for file in sha256sum-${arch}.txt rke2.linux-${arch}.tar.gz rke2-images-core.linux-${arch}.tar.zst ${ciliumImages(arch)}; do
  curl -fsSO "http://mirror.local-cloud.internal/rke2/${runner.versions[0]}/$file"
done
sha256sum --quiet --check --ignore-missing sha256sum-${arch}.txt
tar -xzf rke2.linux-${arch}.tar.gz -C /usr/local
mv rke2-images-* /var/lib/rancher/rke2/agent/images
echo '${configuration}' | base64 -d | tar -xC /
sed -i '/^node-ip:/d' /etc/rancher/rke2/config.yaml
systemctl daemon-reload
systemctl start rke2-server
timeout 600 sh -c 'until ${KUBECTL} wait --for=condition=Ready nodes --all --timeout=10m; do sleep 1; done' >/dev/null 2>&1
${MOMENTS}`
  const job = startJob(runner.env, runner.enter)
  try {
    const { outputs, exitCode, log } = await job.uses('local-cloud/action', { rke2: releases })
    if (exitCode) throw new Error(log)
    const ask = async (request: object) => {
      const file = join(job.directory, 'request')
      writeFileSync(file, JSON.stringify(request))
      return JSON.parse(
        await runner.run(`curl -sS --noproxy '*' -d @${file} ${outputs['endpoint']}/_local-cloud/site`),
      )
    }
    await ask({ machine: 1 })
    const { code, output } = await ask({ machine: 1, script })
    if (code !== 0) throw new Error(`RKE2 did not start by hand: ${output}`)
    const [byHand, installedByHand] = secondsAfter(Number.parseFloat(output), output)
    return { byHand, installedByHand }
  } finally {
    await job.end()
    // The post step does not wait for the local cloud, whose end would slow down the next run.
    await runner.run('timeout 60 sh -c "while [ -e /run/rke2-local-cloud ]; do sleep 0.2; done"')
  }
}
