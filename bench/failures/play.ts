import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { build } from 'esbuild'
import { parse } from 'yaml'
import { textLoaders } from '../../bin/build/esbuild-options.ts'
import { reportWorkloads } from '../../src/features/diagnosis/workload-report.ts'
import { useLocalAdvice } from '../../src/runtime/advice.ts'
import { type Job, startJob } from '../../test/e2e/job.ts'
import { type LocalRunner, startLocalRunner } from '../../test/e2e/local-runner.ts'
import { mapConcurrently } from '../map-concurrently.ts'
import { type Case, CLUSTERS, FAILURES, HEALTHY } from './cases.ts'
import { isolate } from './isolate.ts'
import { IMAGE, SUPPORT } from './objects.ts'
import { record } from './recorded.ts'

interface Options {
  releases: string
  cases?: string
  only?: string[]
  record?: boolean
  log?: boolean
}

const AT_ONCE = 6
const READER = resolve('build/read-diagnosis-input.mjs')

/** Plays each case on a real RKE2, in a namespace of its own, and reads the first finding. */
export async function playCases(options: Options) {
  const all = options.cases ? readCases(options.cases) : Object.entries({ ...FAILURES, ...HEALTHY })
  const runner = await startLocalRunner(options.releases)
  const results = []
  try {
    for (const [cluster, inputs] of Object.entries(CLUSTERS)) {
      const cases = all.filter(
        ([name, { cluster: own = 'single' }]) =>
          own === cluster && (options.only ?? [name]).some((only) => only === name || only === cluster),
      )
      if (cases.length) results.push(...(await playOn(runner, inputs, cases, options)))
    }
  } finally {
    runner.stop()
  }
  return results
}

/** Cases whose cause is a sentence, so that a reader has to judge their findings. */
export function readCases(file: string): [string, Case][] {
  const cases: Record<string, { chart: string; run: string; cause?: string }> = parse(
    readFileSync(file, 'utf8'),
  )
  return Object.entries(cases).map(([name, { chart, run, cause }]) => [
    name,
    { namespace: name, objects: [chart], run: `set -e\n${run}`, ...(cause && { cause: [] }) },
  ])
}

async function playOn(runner: LocalRunner, inputs: object, cases: [string, Case][], options: Options) {
  const job = startJob(runner.env, runner.enter)
  try {
    const up = await job.uses('cluster', {
      cloud: 'local',
      images: writeImage(job.directory),
      'logs-of': '*',
      'artifact-url': runner.mirror,
      'rke2-version': runner.versions[0] ?? '',
      ...inputs,
    })
    if (up.exitCode) throw new Error(up.log)
    return await playAll(job, cases, options)
  } finally {
    await job.post('success')
    await job.end()
  }
}

type Shell = Pick<Job, 'run' | 'directory'>

export async function playAll(job: Shell, cases: [string, Case][], options: Options) {
  await build({
    entryPoints: ['bench/failures/read-diagnosis-input.ts'],
    outfile: READER,
    bundle: true,
    platform: 'node',
    format: 'esm',
    mainFields: ['module', 'main'],
    minify: true,
    banner: {
      js: "import { createRequire as load } from 'node:module'; const require = load(import.meta.url);",
    },
    loader: textLoaders,
  })
  await job.run('bash', '-c', 'kubectl apply -n kube-public -f - <<<"$0"', toYaml(SUPPORT))
  useLocalAdvice(true)
  // Helm 4 waits in another way, and has other words for a failure.
  const suffix = (await job.run('helm', 'version', '--short')).startsWith('v4') ? ' with Helm 4' : ''
  const isShared = cases.some(([, { namespace }]) => namespace === 'default')
  return mapConcurrently(cases, isShared ? 1 : AT_ONCE, async ([name, played]) => {
    const { input, output } = await play(job, name, played)
    const { first, hasCause, problems } = reportWorkloads(input, ['*'])
    const isRight = played.cause
      ? problems.length > 0 && played.cause.every((part) => first.includes(part))
      : !hasCause
    if (options.log || !isRight)
      console.error(`${isRight ? '✓' : '✗'} ${name}: ${first}\n  The job ended with: ${output}`)
    if (options.record) record(`${name}${suffix}`, input)
    return { isHealthy: !played.cause, isRight }
  })
}

const toYaml = (objects: Case['objects']) =>
  objects.map((object) => (typeof object === 'string' ? object : JSON.stringify(object))).join('\n---\n')

const SET_UP = `cp "$KUBECONFIG" kubeconfig; export KUBECONFIG=$PWD/kubeconfig
kubectl config set-context --current --namespace "$NS"; kubectl create namespace "$NS"
ct_install() { cp -r chart "$NS"; ct install --charts "$NS" --helm-extra-args '--timeout 40s' "$@"; }
export -f ct_install`

const CLEAN_UP = `kubectl delete validatingwebhookconfiguration "checks-$NS"
if [ "$NS" = default ]; then helm uninstall shop --no-hooks --wait; sleep 3; kubectl delete events --all
else kubectl get namespaces -o name | grep -F "$NS" | xargs kubectl delete --wait=false; fi`

async function play(job: Shell, name: string, played: Case) {
  const { objects, namespace = `case-${name}-ns`, helm = '--wait', test = '', cause } = played
  const directory = join(job.directory, name)
  mkdirSync(join(directory, 'chart/templates'), { recursive: true })
  writeFileSync(join(directory, 'chart/Chart.yaml'), '{ apiVersion: v2, name: shop, version: 1.0.0 }')
  writeFileSync(join(directory, 'chart/templates/all.yaml'), toYaml(objects))
  const steps = played.run ?? `helm install shop chart --timeout ${cause ? 30 : 120}s ${helm}\n${test}`
  writeFileSync(join(directory, 'steps.sh'), steps)
  const shell = (script: string) =>
    job.run('bash', '-c', `cd ${directory}; export NS=${namespace}\n${script}\ntrue`)
  const since = Date.now() / 1000
  const output = await shell(
    `{ ${SET_UP}; } >log; timeout 220 bash steps.sh >log 2>&1; echo "exit code $?"; tail -n 1 log`,
  )
  await job.run(process.execPath, READER, join(directory, 'input.json'))
  const input = isolate(JSON.parse(readFileSync(join(directory, 'input.json'), 'utf8')), namespace, since)
  await shell(CLEAN_UP)
  const text = JSON.stringify(input).replaceAll(namespace, played.namespace ?? 'shop')
  return { input: JSON.parse(text), output: output.trim().replace('\n', ', ') }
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
