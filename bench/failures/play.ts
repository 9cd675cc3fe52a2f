import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Job, startJob } from '../../test/e2e/job.ts'
import { type LocalRunner, startLocalRunner } from '../../test/e2e/local-runner.ts'
import { type Case, CLUSTERS, FAILURES, HEALTHY } from './cases.ts'
import { IMAGE } from './objects.ts'
import { record } from './recorded.ts'

interface Options {
  releases: string
  only?: string[]
  record?: boolean
  log?: boolean
}

/** Installs each case as a chart on a real RKE2, alone, and reads the first finding of the committed bundle. */
export async function playCases(options: Options) {
  const runner = await startLocalRunner(options.releases)
  const results = []
  try {
    for (const [cluster, inputs] of Object.entries(CLUSTERS)) {
      const cases = Object.entries({ ...FAILURES, ...HEALTHY }).filter(
        ([name, one]) =>
          (one.cluster ?? 'single') === cluster &&
          (options.only ?? [name]).some((only) => only === name || only === cluster),
      )
      if (cases.length) results.push(...(await playOn(runner, inputs, cases, options)))
    }
  } finally {
    runner.stop()
  }
  return results
}

async function playOn(runner: LocalRunner, inputs: object, cases: [string, Case][], options: Options) {
  const job = startJob(runner.env, runner.enter)
  const results = []
  try {
    const release = { 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0] ?? '' }
    const up = await job.uses('cluster', {
      cloud: 'local',
      images: writeImage(job.directory),
      ...release,
      ...inputs,
    })
    if (up.exitCode) throw new Error(up.log)
    for (const [name, one] of cases) {
      const { first, scene } = await play(job, one)
      const isRight = (one.cause ?? ['No cause was found']).every((part) => first.includes(part))
      if (options.log || !isRight) console.error(`${isRight ? '✓' : '✗'} ${name}: ${first}`)
      if (options.record) record(name, scene)
      results.push({ isHealthy: !one.cause, isRight })
    }
  } finally {
    await job.post('success')
    await job.end()
  }
  return results
}

async function play(job: Job, { objects, namespace = 'shop', helm = '--wait', test = '' }: Case) {
  const chart = join(job.directory, 'chart')
  mkdirSync(join(chart, 'templates'), { recursive: true })
  writeFileSync(join(chart, 'Chart.yaml'), '{ apiVersion: v2, name: shop, version: 1.0.0 }')
  writeFileSync(join(chart, 'templates/all.yaml'), objects.map((one) => JSON.stringify(one)).join('\n---\n'))
  const shell = (script: string) =>
    job.run(
      'bash',
      '-c',
      `kubectl() { command kubectl -n ${namespace} "$@"; }; export HELM_NAMESPACE=${namespace}\n${script}\ntrue`,
    )
  await shell(`helm install shop ${chart} --create-namespace --timeout 12s ${helm}\n${test}`)
  // It shares the report with the post step, which would also delete the cluster.
  const { outputs, summary } = await job.uses('node-logs', { 'logs-of': namespace })
  const scene = JSON.parse(readFileSync(join(outputs['directory'] ?? '', 'cluster/workloads.json'), 'utf8'))
  const [first = ''] = /^ {4}\S.*(\n {6}.*)*/m.exec(summary.slice(summary.indexOf('### Pods of'))) ?? []
  const logs = readLogs(join(outputs['directory'] ?? '', 'cluster'), namespace)
  await shell(
    `helm uninstall shop --no-hooks --wait; ${namespace === 'default' ? 'sleep 3; kubectl delete events --all' : `kubectl delete namespace ${namespace}`}`,
  )
  return { first: first.replaceAll(/^ {4}/gm, ''), scene: { ...scene, logs } }
}

function readLogs(directory: string, namespace: string) {
  const files = readdirSync(directory, { recursive: true, encoding: 'utf8' })
  return files.flatMap((file) => {
    const [, pod, container, previous] = /^logs\/[^/]+\/([^/]+)\/([^.]+)(\.previous)?\.log$/.exec(file) ?? []
    const text = pod ? readFileSync(join(directory, file), 'utf8') : ''
    return pod ? [{ namespace, pod, container, previous: Boolean(previous), text, cut: false }] : []
  })
}

/** An archive of an image that has only this machine's busybox. */
export function writeImage(directory: string, name = IMAGE): string {
  const script = `mkdir -p image/root/{bin,tmp}; cd image; chmod 1777 root/tmp; cp "$(command -v busybox)" root/bin/busybox
for program in $(busybox --list | grep -vx busybox); do ln -s busybox "root/bin/$program"; done
tar -cf layer.tar -C root .
echo '{"architecture":"${process.arch === 'x64' ? 'amd64' : process.arch}","os":"linux","config":{"Env":["PATH=/bin"]},"rootfs":{"type":"layers","diff_ids":["sha256:'"$(sha256sum <layer.tar | cut -c 1-64)"'"]}}' >config.json
echo '[{"Config":"config.json","RepoTags":["${name}"],"Layers":["layer.tar"]}]' >manifest.json
tar -cf ../image.tar manifest.json config.json layer.tar`
  execFileSync('bash', ['-ec', script], { cwd: directory })
  return join(directory, 'image.tar')
}
