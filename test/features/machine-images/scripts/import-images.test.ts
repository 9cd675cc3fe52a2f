import { expect, test } from '@jest/globals'
import { importImages } from '../../../../src/features/machine-images/bake-scripts.ts'
import { createMachine } from '../../../platform/nodes/scripts/machine.ts'

const DATA = '/var/lib/rancher/rke2'
const LIST = `${DATA}/agent/images/rke2-images-imported.txt`
const ARCHIVES = ['1-rke2-images-core.tar.zst', '2-rke2-images-cilium.tar.zst']

/** RKE2 as far as the script sees it: what it writes when it starts, and the programs that it brings. */
const fakes = {
  systemctl: `
echo "systemctl $*" >>"$FAKE/calls"
case "$*" in
  'start --no-block rke2-server')
    mkdir -p ${DATA}/{server/tls,data/v1/bin,agent/{etc/containerd,containerd,pod-manifests}} /etc/rancher/node /var/lib/kubelet/pods
    ln -sfn ${DATA}/data/v1/bin ${DATA}/bin
    cp "$FAKE/bin/containerd" ${DATA}/bin/
    touch ${DATA}/agent/{client-kubelet.key,containerd/containerd.log,containerd/meta.db} /etc/rancher/node/password /etc/rancher/rke2/rke2.yaml
    ;;
  show*) echo 2 ;;
esac`,
  journalctl: `for file in ${DATA}/agent/images/*.tar.zst; do echo "level=info msg=\\"Imported 9 images from $file in 2s\\""; done`,
  'rke2-killall.sh': 'true',
  containerd: 'exec sleep 60',
  crictl: `
echo "crictl $*" >>"$FAKE/calls"
if [ "$1" = images ]; then
  echo '{"images":[{"id":"sha256:1","repoTags":["docker.io/rancher/rke2-runtime:v1"]},{"id":"sha256:2","repoTags":["docker.io/rancher/pause:3"]}]}'
fi`,
  ctr: `
echo "ctr \${*:5}" >>"$FAKE/calls"
if [ "\${*:5}" = 'images ls -q' ]; then
  printf '%s\\n' docker.io/rancher/pause:3 docker.io/rancher/pause@sha256:22 sha256:22 docker.io/rancher/etcd:v3
elif [ "\${*:5}" = 'images ls' ]; then
  printf '%s\\n' 'REF TYPE DIGEST SIZE' 'docker.io/rancher/pause:3 manifest sha256:aa 1 MiB' 'sha256:22 manifest sha256:aa 1 MiB' \\
    'docker.io/rancher/etcd:v3 index sha256:bb 9 MiB'
fi`,
  sleep: '[ "$1" = 60 ] && exec /usr/bin/sleep 60 || true',
  shutdown: 'true',
}

function bakingMachine() {
  const machine = createMachine(fakes)
  const files = ARCHIVES.map((name) => `${DATA}/agent/images/${name}`).join(' ')
  machine.writeState('manifest.json', '[{"RepoTags":["rancher/pause:3"]},{"RepoTags":["rancher/etcd:v3"]}]')
  const pack = `for file in ${files}; do tar --zstd -cf $file -C "$FAKE" manifest.json; done`
  machine.enter(['sh', '-c', `mkdir -p ${DATA}/agent/images && ${pack}`])
  return machine
}

test('imported images stay, with a list that RKE2 protects them by, and nothing else of a node', () => {
  const machine = bakingMachine()
  expect(machine.run(importImages())).toMatchObject({ code: 0, answer: { images: 2 } })
  expect(machine.read(LIST)).toBe('docker.io/rancher/pause:3\ndocker.io/rancher/etcd:v3\n')
  const left = machine.enter(['find', DATA, '/etc/rancher', '/var/lib/kubelet', '-type', 'f']).stdout
  expect(left.trim().split('\n').toSorted()).toEqual([
    `${DATA}/agent/containerd/meta.db`,
    `${DATA}/agent/images/.cache.json`,
    LIST,
    `${DATA}/data/v1/bin/containerd`,
  ])
  const calls = machine.calls()
  expect(calls).toContain('crictl rmi sha256:1\n')
  expect(calls.match(/^ctr snapshots .*/gm)).toEqual([
    'ctr snapshots unpack sha256:aa',
    'ctr snapshots unpack sha256:bb',
  ])
  // Systems Manager may deliver a command twice.
  expect(machine.run(importImages())).toMatchObject({ code: 0, answer: { images: 2 } })
  expect(machine.calls()).toBe(calls)
})

test('an import that was interrupted begins again', () => {
  const machine = bakingMachine()
  machine.enter(['sh', '-c', `mkdir -p /etc/rancher/rke2 ${DATA}/server/db ${DATA}/agent/containerd`])
  expect(machine.run(importImages())).toMatchObject({ code: 0, answer: { images: 2 } })
  expect([machine.has(`${DATA}/server`), machine.has('/etc/rancher/rke2')]).toEqual([false, false])
})

test('an archive whose images containerd does not get is named', () => {
  const machine = bakingMachine()
  machine.writeState('bin/ctr', '#!/bin/sh\necho docker.io/rancher/pause:3')
  const { code, stdout } = machine.run(importImages())
  expect(code).toBe(1)
  expect(stdout).toContain(`RKE2 did not import ${DATA}/agent/images/${ARCHIVES[0]}`)
})
