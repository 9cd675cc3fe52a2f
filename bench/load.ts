import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { arch, loadavg } from 'node:os'
import { join } from 'node:path'
import { machines, onNode } from '../test/e2e/run-command.ts'
import { accountOf } from './bench-cloud.ts'
import { onCloud } from './bench-cluster.ts'
import type { Ended } from './measure-action.ts'

interface Options {
  rke2: string | undefined
  megabytes: number
  large: number
  nodes: number
  runs: number
}

const CTR = '/var/lib/rancher/rke2/bin/ctr --address /run/k3s/containerd/containerd.sock --namespace k8s.io'

/** A script that writes image.tar, with one layer of random bytes, to the current directory. */
const build = (name: string, megabytes: number) => `set -e
head -c ${megabytes}000000 /dev/urandom >data
tar -cf layer.tar --remove-files data
printf '{"os":"linux","architecture":"${arch() === 'arm64' ? 'arm64' : 'amd64'}","rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' "$(openssl sha256 -r layer.tar | cut -c 1-64)" >config.json
echo '[{"Config":"config.json","RepoTags":["${name}"],"Layers":["layer.tar"]}]' >manifest.json
tar -cf image.tar --remove-files manifest.json config.json layer.tar
sync -f .`

const uploadsIn = ({ lines }: Ended) => lines.filter((line) => /uploading .* to s3:/.test(line)).length

/** Each run has new content, so that containerd has none of it. */
export async function measureLoad(dist: string, { rke2, megabytes, large, nodes, runs }: Options) {
  const directory = mkdtempSync('/var/tmp/rke2-action-bench-')
  return await onCloud(dist, rke2 ? ['--rke2', rke2] : [], async ({ act }, cloud) => {
    await act('cluster', {
      ...cloud.inputs,
      ttl: '4h',
      servers: 1,
      agents: nodes - 1,
      balancer: 'none',
      checks: 'etcd',
      'api-access': 'none',
    })
    const account = accountOf(cloud)
    const names = Object.keys(await machines(account))
    const onAll = (script: string) =>
      Promise.all(names.map((name) => onNode(account, name, 'set -e', 'cd /var/lib', script)))
    const load = () => act('load-images', { images: join(directory, 'image.tar') })
    const loadNew = (size: number) => {
      execFileSync('sh', ['-c', build('shop:pr', size)], { cwd: directory })
      return load()
    }
    /** From the first start to the last end, of archives that are on the nodes' disks already. */
    const importAlone = async () => {
      await onAll(build('docker.io/library/alone:1', megabytes))
      const printed = await onAll(
        `date +%s.%N; ${CTR} images import --local - <image.tar >/dev/null; date +%s.%N`,
      )
      await onAll(`rm image.tar; ${CTR} images rm --sync docker.io/library/alone:1`)
      const times = printed.flatMap((text) => text.trim().split('\n').map(Number))
      return Math.max(...times) - Math.min(...times)
    }
    const all = []
    for (let run = 0; run < runs; run++)
      all.push({
        alone: await importAlone(),
        first: await loadNew(megabytes),
        again: await load(),
        load: loadavg()[0] ?? 0,
      })
    const big = large ? [await loadNew(large)] : []
    const memory = Math.max(...all.map(({ first }) => first.rss))
    return [
      { name: `${nodes} imports of ${megabytes} MB alone`, unit: 's', values: all.map(({ alone }) => alone) },
      { name: 'load-images, the whole step', unit: 's', values: all.map(({ first }) => first.seconds) },
      {
        name: 'step / imports alone',
        unit: '×',
        values: all.map(({ first, alone }) => first.seconds / alone),
      },
      { name: 'uploads of a new image', unit: 'count', values: all.map(({ first }) => uploadsIn(first)) },
      { name: 'the same image again', unit: 's', values: all.map(({ again }) => again.seconds) },
      {
        name: 'uploads of the same image',
        unit: 'count',
        values: all.map(({ again }) => uploadsIn(again)),
        target: 0,
      },
      { name: `memory with ${megabytes} MB`, unit: 'MiB', values: all.map(({ first }) => first.rss) },
      ...big.flatMap(({ seconds, rss }) => [
        { name: `the step with ${large} MB`, unit: 's', values: [seconds] },
        { name: `memory with ${large} MB`, unit: 'MiB', values: [rss] },
        { name: 'memory, large / small', unit: '×', values: [rss / memory], target: 1.25 },
      ]),
      {
        name: 'load average of this machine',
        unit: '1 min',
        values: all.map(({ load: average }) => average),
      },
    ]
  }).finally(() => rmSync(directory, { recursive: true, force: true }))
}
