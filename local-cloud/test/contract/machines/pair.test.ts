import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { keepalivedConfig } from '../../../../src/features/own-machines/keepalived-config.ts'
import { checkMachine, restoreMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { nginxConfig } from '../../../../src/features/own-machines/nginx-config.ts'
import {
  awaitBalancer,
  checkSide,
  configureBalancer,
  installBalancer,
  loseSide,
  proveCheck,
  publishIdentity,
} from '../../../../src/features/own-machines/pair-scripts.ts'
import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { ensureBalancerPrograms } from '../../../src/host/tools/balancer-programs.ts'
import type { MachineSpec } from '../../../src/machines/hypervisor.ts'
import { siteMachine } from '../../../src/machines/site.ts'
import { startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

// The scripts of the load balancer with the real nginx and keepalived, in front of a small server that asks for a certificate, as RKE2 does.

const FLOATING = '192.168.10.5'
const SERVER = siteMachine(1)
const SIDES = [siteMachine(2), siteMachine(3)]
const ADDRESSES = SIDES.map(({ privateIp }) => privateIp)
const IDENTITY = '/rke2-action/berlin/balancer'
let site: TestHypervisor

/** Parameter Store with one parameter. */
async function startSite(): Promise<TestHypervisor> {
  let stored = ''
  return startTestHypervisor(
    async (request, response) => {
      let body = ''
      for await (const piece of request) body += piece
      // check-machine only asks for the time, without a body.
      const { Value } = JSON.parse(body || '{}')
      stored = Value ?? stored
      response.end(JSON.stringify(Value ? { Version: 1 } : { Parameter: { Value: stored } }))
    },
    { site: ensureBalancerPrograms(() => undefined) },
  )
}

beforeAll(async () => {
  site = await startSite()
  await Promise.all([SERVER, ...SIDES].map((machine) => site.call('create', machine)))
  expect(await site.run(SERVER.instanceId, SERVE)).toMatchObject({ code: 0 })
})
afterAll(() => site.close())

const SERVE = `
set -e
tls=/var/lib/rancher/rke2/server/tls agent=/var/lib/rancher/rke2/agent
mkdir -p $tls $agent
cd $tls
ec="-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
for name in client server; do openssl req -x509 $ec -subj /CN=$name-ca -keyout $name-ca.key -out $name-ca.crt -days 9; done
issue() {
  openssl req -new $ec -subj "/CN=$2" -keyout $3.key -out $3.csr
  openssl x509 -req -in $3.csr -CA $1-ca.crt -CAkey $1-ca.key -set_serial 7 -days 9 -extfile <(echo "$4") -out $3.crt
}
issue client kubelet $agent/client-kubelet extendedKeyUsage=clientAuth
issue server api serving subjectAltName=IP:${FLOATING}
cat >/srv/api.py <<'END'
import http.server, ssl, threading
class Api(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        # Without it, a new curl takes the end of the connection for an error.
        self.send_header("Content-Length", "0")
        self.end_headers()
# As long a queue as Go has, so that connections are accepted while the program hangs.
http.server.ThreadingHTTPServer.request_queue_size = 4096
def serve(port, verify):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("serving.crt", "serving.key")
    context.load_verify_locations("client-ca.crt")
    context.verify_mode = verify
    server = http.server.ThreadingHTTPServer(("", port), Api)
    # As in Go, each connection's own thread shakes hands. Otherwise one silent client would hang the server for all.
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()
threading.Thread(target=serve, args=(9345, ssl.CERT_NONE)).start()
serve(6443, ssl.CERT_REQUIRED)
END
systemd-run --unit=api sh -c "cd $tls; exec python3 /srv/api.py"
`

const ENVIRONMENT = `mkdir -p /root/.aws
printf '[default]\\naws_access_key_id=a\\naws_secret_access_key=b\\naws_session_token=c\\n' >/root/.aws/credentials
export AWS_SSM_INSTANCE_ID=mi-1 AWS_SSM_REGION_NAME=eu-west-1 AWS_ENDPOINT_URL_SSM=http://169.254.169.251
`

async function run<Answer>({ instanceId }: MachineSpec, script: Script<Answer>): Promise<Answer> {
  const { code, stdout, stderr } = await site.run(instanceId, `${ENVIRONMENT}${commandLine(script)}`)
  if (code) throw new Error(`${script.name} failed with ${code}: ${stdout}${stderr}`)
  return script.answer.parse(JSON.parse(stdout.trim().split('\n').at(-1) ?? ''))
}
const onBoth = <Answer>(script: Script<Answer>) => Promise.all(SIDES.map((side) => run(side, script)))

/** `more` are servers beside the one that works. */
const configure = (more: readonly string[] = []) =>
  Promise.all(
    SIDES.map((side, at) => {
      const own = side.privateIp
      const script = configureBalancer({
        nginx: nginxConfig({ servers: [SERVER.privateIp, ...more], idleTimeout: 3600 }),
        keepalived: keepalivedConfig({ address: FLOATING, routerId: 5, own, peer: ADDRESSES[1 - at] }),
        floating: FLOATING,
        ownAddress: own,
        identity: IDENTITY,
      })
      return run(side, script)
    }),
  )

const journal = async (side: MachineSpec) =>
  (await site.run(side.instanceId, 'journalctl -u rke2-action-nginx -u rke2-action-keepalived')).stdout

const DATA = '/var/lib/rke2-action'
const NOEXEC = `mount --bind ${DATA} ${DATA} && mount -o remount,bind,noexec ${DATA}`
const HAS_ADDRESS = `ip -o address show to ${FLOATING} | grep -q .`
const AWAY_SECONDS = 77
/** The lost side stays away until the other one has replaced it, however long that takes. */
const HOLD_PAUSE = `cat >/usr/local/bin/sleep <<'END'
#!/bin/sh
[ "$1" = ${AWAY_SECONDS} ] || exec /bin/sleep "$@"
until [ -e /run/replaced ]; do /bin/sleep 0.1; done
END
chmod +x /usr/local/bin/sleep`
/** nginx hangs with a connection to the server open, and its handshake unfinished. */
const HANG_NGINX = `exec 3<>/dev/tcp/127.0.0.1/6443
/bin/sleep 0.5
pkill -STOP -x nginx`

test('the pair passes connections, replaces its active side, and leaves nothing', async () => {
  const { pair } = await run(SIDES[0], checkMachine('balancer', { floating: SERVER.privateIp }))
  expect(pair).toMatchObject({ isConnected: true, holder: '02:00:c0:a8:0a:0b' })
  expect(await site.run(SIDES[0].instanceId, NOEXEC)).toMatchObject({ code: 0 })
  // As an owner's keepalived with virtual servers leaves it.
  await site.run(SIDES[1].instanceId, 'echo 1 >/run/checkers.pid')
  expect(await onBoth(installBalancer())).toEqual([{ fresh: false }, { fresh: false }])
  await run(SERVER, publishIdentity({ parameter: IDENTITY, tags: { 'rke2-action:cluster': 'berlin' } }))
  expect(await configure()).toEqual([{ changed: true }, { changed: true }])
  expect(await configure()).toEqual([{ changed: false }, { changed: false }])
  // SELinux confines nginx and keepalived if systemd starts them itself, and there is none here to show it.
  const units = await site.run(
    SIDES[0].instanceId,
    'grep -h ^ExecStart= /etc/systemd/system/rke2-action-*.service',
  )
  expect(units.stdout.match(/^ExecStart=\/usr\/bin\/env \//gm)).toHaveLength(2)
  expect(await run(SERVER, awaitBalancer(FLOATING, 120))).toEqual({ error: '' })
  const proven = { ran: true, passed: true, failed: true, log: '' }
  expect(await onBoth(proveCheck(120))).toEqual([proven, proven])
  const takeovers = (await Promise.all(SIDES.map(journal))).join().match(/Entering MASTER/g)
  await onBoth(proveCheck(120))
  expect((await Promise.all(SIDES.map(journal))).join().match(/Entering MASTER/g)).toEqual(takeovers)
  // The pair's own router id and advertisements are no clash.
  for (const facts of await onBoth(checkMachine('balancer', { floating: FLOATING })))
    expect(facts.pair).toMatchObject({ isRunning: true, isConfiguredByOwner: false, routerIds: [] })
  // Another server joins, and loses its power: nginx loads that, and the pair stays up.
  expect(await configure(['192.168.10.99'])).toEqual([{ changed: true }, { changed: true }])

  const before = await onBoth(checkSide(FLOATING))
  const active = before.findIndex((side) => side.active)
  expect(before[1 - active]).toMatchObject({ nginx: true, keepalived: true, active: false })
  await site.run(SIDES[active].instanceId, HOLD_PAUSE)
  const back = run(SIDES[active], loseSide(FLOATING, AWAY_SECONDS))
  await site.until(SIDES[1 - active].instanceId, HAS_ADDRESS)
  await site.until(SIDES[active].instanceId, '! systemctl -q is-active rke2-action-nginx')
  await site.run(SIDES[active].instanceId, 'touch /run/replaced')
  await back
  expect(await run(SERVER, awaitBalancer(FLOATING, 120))).toEqual({ error: '' })
  const after = await onBoth(checkSide(FLOATING))
  expect(after.map((side) => side.active)).toEqual(before.map((side) => !side.active))
  expect(after.every((side) => side.nginx && side.keepalived)).toBe(true)

  // The API hangs, as on overloaded servers. The other side would do no better, so the address stays.
  await configure()
  const holder = SIDES[1 - active].instanceId
  const faults = async () => (await journal(SIDES[1 - active])).split('Entering FAULT').length
  const faultsBefore = await faults()
  await site.run(SERVER.instanceId, 'pkill -STOP -f "^python3 /srv/api.py"')
  // Without the lock, because it would only repeat the result of keepalived's last check.
  const checkApi = async () =>
    (await site.run(holder, 'flock() { :; }; export -f flock; bash /var/lib/rke2-action/balancer/check-api'))
      .code
  expect([await checkApi(), await checkApi(), await faults()]).toEqual([0, 0, faultsBefore])
  // A side that reaches no server must still give way.
  await site.run(holder, `ip route add blackhole ${SERVER.privateIp}`)
  expect(await checkApi()).toBe(1)
  await site.until(holder, `! ${HAS_ADDRESS}`)
  await site.run(holder, `ip route del blackhole ${SERVER.privateIp}`)
  await site.run(SERVER.instanceId, 'pkill -CONT -f "^python3 /srv/api.py"')

  // nginx hangs. Each check then takes seconds, and those that keepalived starts meanwhile must not hide its failure.
  await site.until(SIDES[active].instanceId, HAS_ADDRESS)
  await site.run(SIDES[active].instanceId, HANG_NGINX)
  await site.until(holder, HAS_ADDRESS)
  await site.run(SIDES[active].instanceId, 'pkill -CONT -x nginx')

  for (const side of SIDES)
    expect(await journal(side)).not.toMatch(/\[(warn|alert|emerg)\]|ignoring|Unknown/i)
  expect(await onBoth(restoreMachine())).toEqual(Array(2).fill({ left: [], notes: [] }))
})
