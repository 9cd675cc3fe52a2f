import { readdirSync, symlinkSync } from 'node:fs'
import { resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, jest } from '@jest/globals'
import { story } from '../story.ts'
import { bootGuest, CLONE, type Guest, INTERNET } from './guest.ts'
import { type Job, startJob } from './job.ts'
import { allowUserNamespaces, hostState } from './programs.ts'

// The tutorial's three steps for an application with a real RKE2, on cgroup v2 beside systemd, AppArmor and Docker. It needs a directory with releases in
// REAL_RKE2, and uses the first one.

const releases = process.env['REAL_RKE2'] ?? ''
const RECIPES = `${CLONE}/test/real-cluster/recipes`

jest.setTimeout(3 * 3_600_000)

;(releases ? describe : describe.skip)('with a real RKE2', () => {
  let guest: Guest
  let job: Job
  let up: Awaited<ReturnType<Job['uses']>>
  let before: string

  beforeAll(async () => {
    // As much memory as the runner of a private repository has.
    guest = await bootGuest({ slowdown: 25, memory: '7G' })
    symlinkSync(resolve(releases), guest.served('rke2'))
    await allowUserNamespaces(guest, false)
    await guest.run(
      'root',
      `for name in helm kubectl; do ln -s /opt/clients/$name-* /usr/local/bin/$name; done
      apt-get -qq update && apt-get -qq install -y nftables
      mkdir -p busybox/bin && cp /bin/busybox busybox/bin && chroot busybox /bin/busybox --install /bin
      tar -C busybox -c . | docker import - busybox:1.37.0`,
    )
    job = await startJob(guest)
    before = await hostState(guest)
  })
  afterAll(() => guest.stop())

  const step = story('building, loading and installing an application work', 3 * 3_600_000)

  step('the step gives a verified cluster with the image that Docker has built', async () => {
    expect(await job.run(`docker build -t shop:pr ${RECIPES}`)).toMatchObject({ code: 0 })
    up = await job.uses('cluster', {
      ...{ cloud: 'local', images: 'shop:pr', expose: '80' },
      ...{ 'artifact-url': `${INTERNET}/rke2`, 'rke2-version': readdirSync(releases).sort()[0] ?? '' },
      'rke2-config': 'ingress-controller: traefik',
    })
    expect(up).toMatchObject({ code: 0, outputs: { verdict: 'pass' } })
    expect(await job.run(`${RECIPES}/../check-start.sh`)).toMatchObject({ code: 0 })
  })

  step('the chart installs, and a pod finds its Service by name', async () => {
    // Helm returns once the pod is ready, which is a moment before its Service forwards to it.
    const script = `helm install shop ${RECIPES}/chart --wait
      for attempt in 1 2 3 4 5; do
        kubectl exec deployment/shop -- wget -qO- http://shop/health && exit 0
        sleep 1
      done
      exit 1`
    expect(await job.run(script)).toMatchObject({ code: 0, output: expect.stringMatching(/^ok$/m) })
  })

  step('a pod’s limit on memory holds', async () => {
    const script = `kubectl set resources deployment/shop --limits memory=32Mi
      kubectl rollout status deployment/shop --timeout 2m
      kubectl exec deployment/shop -- cat /sys/fs/cgroup/memory.max`
    expect(await job.run(script)).toMatchObject({
      code: 0,
      output: expect.stringContaining(`${32 * 2 ** 20}`),
    })
  })

  step('the post step leaves the machine as it was', async () => {
    expect(await up.post()).toMatchObject({ code: 0 })
    expect(await hostState(guest)).toBe(before)
  })
})
