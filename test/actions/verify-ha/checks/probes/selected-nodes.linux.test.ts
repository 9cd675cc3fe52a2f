import { expect, test } from '@jest/globals'
import { findNodes, identifyNode } from '../../../../../src/actions/verify-ha/checks/probes/selected-nodes.ts'
import { runScript } from '../run-script.ts'

const programs = {
  openssl: 'echo "subject=O = system:nodes, CN = system:node:ip-10-0-0-5.eu-west-1.compute.internal"',
  rke2: 'echo "rke2 version v1.34.1+rke2r1 (abc)"; echo "go version go1.24"',
}

test.each([
  ['a server', '[[ $2 == rke2-server ]] && echo active || echo inactive', 'server'],
  ['an agent that starts', '[[ $2 == rke2-agent ]] && echo activating || echo inactive', 'agent'],
  ['a machine without RKE2', 'echo inactive; exit 3', ''],
])('identify-node on %s', async (_, systemctl, role) => {
  const { answer } = await runScript(identifyNode(), { ...programs, systemctl })
  expect(answer).toEqual({ role, name: 'ip-10-0-0-5.eu-west-1.compute.internal', version: 'v1.34.1+rke2r1' })
})

test('find-nodes reads names and roles of addresses from the API', async () => {
  const kubectl = `cat <<'END'
one 10.0.0.1 {"kubernetes.io/os":"linux","node-role.kubernetes.io/control-plane":"true"}
two 10.0.0.2 {"kubernetes.io/os":"linux"}
ten 10.0.0.10 {"kubernetes.io/os":"linux"}
END`
  const { answer } = await runScript(findNodes(['10.0.0.1', '10.0.0.10', '10.0.0.7']), { kubectl })
  expect(answer).toEqual([
    { address: '10.0.0.1', name: 'one', role: 'server' },
    { address: '10.0.0.10', name: 'ten', role: 'agent' },
  ])
})

test.each([
  ['{ "disable-apiserver": true, "disable-etcd": false }', 'apiserver'],
  ['disable-etcd: true', 'etcd'],
  ['# disable-etcd: true', undefined],
])('identify-node on a server with %s', async (config, lacks) => {
  const script = identifyNode()
  const body = `echo '${config}' >/etc/rancher/rke2/config.yaml\n${script.body}`
  const { answer } = await runScript(
    { ...script, body },
    { ...programs, systemctl: '[[ $2 == rke2-server ]] && echo active' },
  )
  expect(answer.lacks).toBe(lacks)
})
