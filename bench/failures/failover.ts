import { readFileSync } from 'node:fs'
import { type Job, startJob } from '../../test/e2e/job.ts'
import { startLocalRunner } from '../../test/e2e/local-runner.ts'
import { container, deployment, probe, serve, service } from './objects.ts'
import { writeImage } from './play.ts'

const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'shop' } } }
const required = { requiredDuringSchedulingIgnoredDuringExecution: [term] }

const APPLICATIONS = {
  'one replica': { replicas: 1, affinity: {}, expected: /^fail Deployment default\/shop has one replica/ },
  'three spread': {
    replicas: 3,
    affinity: { podAntiAffinity: required },
    // A warning passes the job. It names pods of kube-system that are not ready again.
    expected: /^(pass|warn) .*Lost: 1 of 3 pods.*all succeeded again/,
  },
  'three on one node': {
    replicas: 3,
    affinity: { podAffinity: required },
    expected: /^fail Deployment default\/shop has all 3/,
  },
}

/** Runs the drill of the README with each application, on one cluster of three servers. */
export async function runFailovers({
  releases,
  runs,
  log,
}: {
  releases: string
  runs: number
  log?: boolean
}) {
  const runner = await startLocalRunner(releases)
  const job = startJob(runner.env, runner.enter)
  if (log) job.onLine = console.error
  const results = Object.fromEntries(Object.keys(APPLICATIONS).map((name) => [name, [] as object[]]))
  try {
    const up = await job.uses('cluster', {
      ...{ cloud: 'local', servers: '3', images: writeImage(job.directory) },
      ...{
        'artifact-url': runner.mirror,
        'rke2-version': runner.versions[0] ?? '',
        'rke2-config': 'ingress-controller: traefik',
      },
    })
    if (up.exitCode) throw new Error(up.log)
    for (let run = 0; run < runs; run++)
      for (const [name, application] of Object.entries(APPLICATIONS))
        results[name].push(await runDrill(job, application))
  } finally {
    await job.post('success')
    await job.end()
    runner.stop()
  }
  return results
}

async function runDrill(job: Job, { replicas, affinity, expected }: (typeof APPLICATIONS)['one replica']) {
  const shop = deployment('shop', container(serve(), { readinessProbe: probe() }), { affinity }, { replicas })
  const objects = [shop, service('shop')].map((one) => JSON.stringify(one)).join('\n')
  await job.run('bash', '-ec', 'kubectl apply -f - <<<"$0"; kubectl rollout status deployment shop', objects)
  const { outputs } = await job.uses('verify-ha', {
    drills: 'lose-one-server',
    probe: 'http://shop.default/',
  })
  await job.run('kubectl', 'delete', 'deployment', 'shop', '--cascade=foreground')
  const { findings } = JSON.parse(readFileSync(outputs['report-path'] ?? '', 'utf8'))
  const { status, detail, figures, seconds } = findings.at(-1)
  const figure = (name: string) => figures.find((one) => one.name === name)?.value ?? Number.NaN
  return {
    isRight: expected.test(`${status} ${detail}`),
    hasWarning: status === 'warn',
    failedFor: figure('probes failed for'),
    recovery: figure('cluster recovered after'),
    seconds,
  }
}
