import { expect, test } from '@jest/globals'
import { meshScript } from '../../../src/features/own-machines/mesh.ts'
import { runScript } from '../../actions/verify-ha/checks/run-script.ts'

test('the last packet and Tailscale’s status tell whether a path is relayed, or leads through the pod network', async () => {
  const pong = (...ways: string[]) =>
    ways.map((way) => `pong from shop (100.64.0.9) via ${way} in 31ms`).join('\n')
  // As Tailscale 1.102 says it. It ends with 1 after a path that stays relayed, and goes through a relay until it has a direct one.
  const said = {
    '100.64.0.2': `${pong('DERP(office)', 'DERP(office)')}\ndirect connection not established`,
    '100.64.0.3': pong('DERP(office)', '203.0.113.7:41641'),
    '100.64.0.4': pong('peer-relay(203.0.113.8:40000:vni:7)'),
    '100.64.0.5': 'ping "100.64.0.5" timed out\nno reply',
    '100.64.0.6': pong('10.42.1.7:41641'),
    '100.64.0.7': pong('DERP(office)'),
    // While a loop swallows all else, the relay still answers.
    'status*': JSON.stringify({
      Peer: {
        a: { TailscaleIPs: ['100.64.0.3'], CurAddr: '203.0.113.7:41641' },
        b: { TailscaleIPs: ['100.64.0.7', 'fd7a::7'], CurAddr: '10.42.2.7:41641' },
      },
    }),
  }
  const cases = Object.entries(said).map(([address, text]) => `*${address}) echo '${text}'; exit 1 ;;`)
  const peers = [2, 3, 4, 5, 6, 7].map((at) => ({ name: `agent-${at}`, privateIp: `100.64.0.${at}` }))
  const ip =
    'case $3 in 10.42.*) echo "$3 dev cilium_host src 10.42.0.9" ;; *) echo "$3 dev eth0 src 10.0.0.2" ;; esac'
  const programs = { ip, tailscale: `case "$*" in\n${cases.join('\n')}\nesac`, crictl: 'exit 1' }
  expect((await runScript(meshScript(peers), programs)).answer).toMatchObject({
    direct: 1,
    relayed: ['agent-2', 'agent-4'],
    silent: ['agent-5'],
    looped: ['agent-6', 'agent-7'],
  })
})

test('only a packet that was sent to a pod counts for the size', async () => {
  const nodes = [{ name: 'agent', 'health-endpoint-address': { ipv4: { ip: '127.0.0.1' } } }]
  const script = meshScript([{ name: 'agent', privateIp: '100.64.0.2' }])
  const programs = {
    tailscale: 'echo "pong from agent via 203.0.113.7:41641"',
    crictl: `echo '${JSON.stringify(nodes)}'`,
    // There is a route, but no echo: this process can't send one.
    python3: 'exec unshare --user /usr/bin/python3 "$@"',
  }
  expect((await runScript(script, programs)).answer).toMatchObject({ direct: 1, whole: 0, bytes: 0 })
})
