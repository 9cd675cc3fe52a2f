import { existsSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { joinMesh, restoreMachine } from '../../../../src/features/own-machines/platform/machine-scripts.ts'
import { loseLinkScript } from '../../../../src/features/own-machines/verify/lose-link.ts'
import { meshScript } from '../../../../src/features/own-machines/verify/mesh.ts'
import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import headscale from '../../../src/host/tools/tailnet/start-headscale.sh'
import { ensureTailnetPrograms, tailscaleLayer } from '../../../src/host/tools/tailnet/tailnet-programs.ts'
import type { MachineSpec } from '../../../src/machines/hypervisor.ts'
import { siteMachine } from '../../../src/machines/site.ts'
import { startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

// The scripts of the edge with the real Tailscale and Headscale. It takes ten seconds, so it only runs when asked for:
//   npm run build:tailscale && TEST_TAILSCALE=yes npm run jest -- --selectProjects contract --testPathPatterns tailnet

const isBuilt = process.env['TEST_TAILSCALE'] !== undefined && existsSync(tailscaleLayer())
const why = isBuilt ? '' : ' NOT RUN: npm run build:tailscale, then set TEST_TAILSCALE'

const CONTROL = siteMachine(3)
const NODES = [siteMachine(1), siteMachine(2)] as const
let site: TestHypervisor
/** In Parameter Store. */
let key = ''

beforeAll(async () => {
  if (!isBuilt) return
  site = await startTestHypervisor(
    (_, response) => response.end(JSON.stringify({ Parameter: { Value: key } })),
    { site: ensureTailnetPrograms(() => undefined) },
  )
  await Promise.all([CONTROL, ...NODES].map((machine) => site.call('create', machine)))
})
afterAll(() => site?.close())

/** Packets of Tailscale between the two get lost, as behind a firewall. */
const blockUdp = `nft -f - <<'RULES'
table inet blocked {
  chain in { type filter hook input priority 0; ip saddr ${NODES[1].privateIp} meta l4proto udp drop; }
  chain out { type filter hook output priority 0; ip daddr ${NODES[1].privateIp} meta l4proto udp drop; }
}
RULES`

const ENVIRONMENT = `mkdir -p /root/.aws
printf '[default]\\naws_access_key_id=a\\naws_secret_access_key=b\\naws_session_token=c\\n' >/root/.aws/credentials
export AWS_SSM_INSTANCE_ID=mi-1 AWS_SSM_REGION_NAME=eu-west-1 AWS_ENDPOINT_URL_SSM=http://169.254.169.251
`

async function run<Answer>({ instanceId }: MachineSpec, script: Script<Answer>): Promise<Answer> {
  const { code, stdout, stderr } = await site.run(instanceId, `${ENVIRONMENT}${commandLine(script)}`)
  if (code) throw new Error(`${script.name} failed with ${code}: ${stdout}${stderr}`)
  return script.answer.parse(JSON.parse(stdout.trim().split('\n').at(-1) ?? ''))
}

const testBuilt = isBuilt ? test : test.skip

testBuilt(`machines join a tailnet, reach one another, and leave nothing${why}`, async () => {
  const started = await site.run(CONTROL.instanceId, headscale)
  const [server = '', own = ''] = started.stdout.trim().split(' ')
  expect(started).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^http:\/\/192\.168\.10\.13:8080 \S+\n$/),
  })
  const join = joinMesh({ keyParameter: '/edge/key', server })
  key = 'hskey-auth-unknown'
  await expect(run(NODES[0], join)).rejects.toThrow('cannot log in')
  key = own
  await site.run('site-1', blockUdp)
  const members = await Promise.all(NODES.map((node) => run(node, join)))
  expect(members).toMatchObject([{ tagged: true, kept: false }, { tagged: true }])
  const paths = meshScript([{ name: 'site-2', privateIp: members[1]?.address ?? '' }])
  expect(await run(NODES[0], paths)).toMatchObject({ direct: 0, relayed: ['site-2'] })
  await site.run('site-1', 'nft delete table inet blocked')
  const ping = await site.run(
    'site-1',
    `tailscale ping --c=9 ${members[1]?.address}; ip -o link show tailscale0`,
  )
  expect(ping.stdout).toMatch(/via 192\.168\.10\.12:41641 in [\s\S]*mtu 1280/)
  // Without containers here. A program that stood still must end as any other.
  await site.run('site-1', "printf '#!/bin/sh\\n' >/usr/local/bin/crictl; chmod +x /usr/local/bin/crictl")
  expect(await run(NODES[0], loseLinkScript(1))).toEqual({ containers: 0, kept: 0 })
  expect(await Promise.all(NODES.map((node) => run(node, restoreMachine())))).toEqual(
    Array(2).fill({ left: [], notes: [] }),
  )
  const after = await site.run(
    'site-1',
    'tailscale status; ls /var/lib/rke2-action/mesh; systemctl is-active tailscaled',
  )
  expect(after.stdout).toMatch(/inactive/)
})
