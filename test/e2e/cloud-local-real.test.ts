import { execFileSync } from 'node:child_process'
import { chmodSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, jest } from '@jest/globals'
import { ensureKubernetesClients } from '../../local-cloud/src/host/tools/kubernetes-clients.ts'
import { RUNNER_ADDRESS } from '../../local-cloud/test/contract/machines/fake-runner.ts'
import { story } from '../story.ts'
import { type Job, startJob } from './job.ts'
import { type LocalRunner, startLocalRunner } from './local-runner.ts'

// `cloud: local` with a real RKE2, as an ordinary user with sudo. It takes several minutes, and a directory with two releases in
// REAL_RKE2, whose core images contain BUSYBOX.

const releases = process.env['REAL_RKE2']
const BUSYBOX = 'rancher/mirrored-library-busybox:1.37.0'
const AS_NOBODY = [
  'bash',
  '-c',
  'chown -R nobody "$RUNNER_TEMP"; HOME=$RUNNER_TEMP exec setpriv --reuid=65534 --regid=65534 --clear-groups "$@"',
  'bash',
]

jest.setTimeout(900_000)

const WEB = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers:
    - name: web
      image: ${BUSYBOX}
      command: [sh, -c, 'echo from the pod >/tmp/index.html; exec httpd -f -p 8080 -h /tmp']
      # The local cloud's own Cilium has no NodePorts.
      ports: [{ containerPort: 8080, hostPort: 30080 }]`

/** What all network namespaces share. */
const hostState = () =>
  execFileSync(
    'sh',
    [
      '-c',
      'sysctl -e vm.overcommit_memory kernel.panic fs.inotify.max_user_instances; losetup -a; ls /sys/fs/cgroup /sys/fs/cgroup/* /var/tmp | grep rke2-local-cloud || true',
    ],
    { encoding: 'utf8' },
  )

;(releases ? describe : describe.skip)('with a real RKE2', () => {
  let runner: LocalRunner
  let job: Job
  let before: string
  let exposed: string
  const kubectl = (...args: string[]) => job.run(join(job.directory, 'kubectl'), ...args)
  const fetchExposed = () =>
    job.run('curl', '-sS', '--retry', '20', '--retry-delay', '1', '--retry-all-errors', exposed)

  beforeAll(async () => {
    runner = await startLocalRunner(releases)
    await runner.run(
      `mount -t tmpfs -o mode=0755 sudoers /etc/sudoers.d; echo 'nobody ALL=NOPASSWD: ALL' >/etc/sudoers.d/nobody`,
    )
    before = (await runner.state()) + hostState()
    job = startJob(runner.env, [...runner.enter, ...AS_NOBODY])
    writeFileSync(
      join(job.directory, 'kubectl'),
      readFileSync(ensureKubernetesClients(() => undefined).kubectl),
    )
    chmodSync(join(job.directory, 'kubectl'), 0o755)
  })
  afterAll(async () => {
    await job.end()
    runner.stop()
  })

  const step = story('a job gets a cluster, uses and upgrades it, and leaves nothing', 900_000)

  step('the step gives a verified cluster', async () => {
    const inputs = { 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0] ?? '' }
    const up = await job.uses('cluster', { cloud: 'local', expose: '30080', ...inputs })
    expect(up).toMatchObject({
      exitCode: 0,
      outputs: { verdict: 'pass' },
      log: expect.not.stringMatching(/downloading (etcd|kubectl)|::warning/),
    })
    exposed = `http://${JSON.parse(up.outputs['cluster'] ?? '').exposed[30080]}`
    writeFileSync(join(job.directory, 'web.yaml'), WEB)
    await kubectl('apply', '-f', join(job.directory, 'web.yaml'))
    await kubectl('wait', '--for=condition=Ready', 'pod/web', '--timeout=55s')
  })

  step('a pod resolves a name on the internet, and fetches from it', async () => {
    expect(await kubectl('exec', 'web', '--', 'wget', '-qO-', 'http://web.example')).toBe(
      `hello ${RUNNER_ADDRESS}`,
    )
  })

  step('an exposed port answers on the runner', async () => {
    expect(await fetchExposed()).toBe('from the pod\n')
  })

  step('upgrade fetches the second release', async () => {
    const next = runner.versions[1] ?? ''
    expect(await job.uses('upgrade', { 'rke2-version': next })).toMatchObject({
      exitCode: 0,
    })
    expect(await kubectl('get', 'nodes')).toContain(next)
    expect(await fetchExposed()).toBe('from the pod\n')
  })

  step('the post steps leave the runner as it was, and AWS was never called', async () => {
    expect(await job.post('success')).toMatchObject([{ exitCode: 0 }, { exitCode: 0 }])
    expect((await runner.state()) + hostState()).toBe(before)
    expect(await runner.callsToAws()).toBe(0)
  })
})
