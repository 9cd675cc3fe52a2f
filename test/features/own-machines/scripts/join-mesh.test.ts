import { expect, test } from '@jest/globals'
import { findCause } from '../../../../src/decisions/failures/causes.ts'
import { joinMesh, restoreMachine, routeMesh } from '../../../../src/features/own-machines/machine-scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'
import { inVirtualTime } from '../../../platform/nodes/scripts/virtual-clock.ts'

const KEY = 'tskey-auth-5ecre7'

/**
 * A fake tailscale with the output of the real one. `login` is its state, `refusal` the error of `up`, and `tags` are those of the key.
 * `status` and `prefs` are further fields.
 */
const TAILSCALE = `
echo "tailscale $*" >>"$FAKE/calls"
given() { cat "$FAKE/$1" 2>/dev/null || echo "$2"; }
state=$(given login '')
if [ "$state" = silent ]; then exit 1; fi
case "$1" in
  status) addresses=null
    case "$state" in '' | NoState) ;; *) addresses='["100.64.0.7","fd7a::7"]' ;; esac
    printf '{"BackendState":"%s","TailscaleIPs":%s,"Self":{"DNSName":"hv-1.example.ts.net.","Tags":%s}%s}' \\
      "\${state:-NeedsLogin}" "$addresses" "$(given tags null)" "$(given status '')" ;;
  debug) printf '{"ControlURL":"https://controlplane.tailscale.com","Config":{"NodeID":"%s"}%s}' "\${state:+$(given id n1)}" "$(given prefs '')" ;;
  up) if [ -e "$FAKE/outcome" ]; then mv "$FAKE/outcome" "$FAKE/login"; fi
    if [ -e "$FAKE/refusal" ]; then cat "$FAKE/refusal" >&2; exit 1; fi
    cat /dev/fd/5 >"$FAKE/key"
    echo Running >"$FAKE/login" ;;
  logout) rm -f "$FAKE/login" ;;
esac`

// Replaces the program that reads Parameter Store, but runs the one that reads the state.
const PYTHON = `
case "$*" in *' get '*) printf %s '${KEY}' ;; *) exec /usr/bin/python3 "$@" ;; esac`

const machine = () =>
  createMachine({
    ...{
      tailscale: TAILSCALE,
      tailscaled: '',
      python3: PYTHON,
      curl: 'exit "$(cat "$FAKE/curl" 2>/dev/null || echo 0)"',
    },
    systemctl: FAKE_SYSTEMCTL,
    'systemd-run': 'true',
    ip: 'true',
  })

const script = joinMesh({ keyParameter: '/edge/key', server: '' })

test('a machine logs in with the key, which appears nowhere else, and a teardown logs it out', () => {
  const { run, writeState, read, home, enter, calls, has } = machine()
  writeState('tags', '["tag:rke2"]')
  const ran = run(script)
  expect(ran.answer).toEqual({
    address: '100.64.0.7',
    dnsName: 'hv-1.example.ts.net',
    kept: false,
    tagged: true,
  })
  expect(enter(['cat', `${home}/key`]).stdout).toBe(KEY)
  for (const text of [calls(), ran.stdout, ran.stderr, read('/var/log/rke2-action.log')])
    expect(text).not.toContain(KEY)
  expect(run(script).answer).toMatchObject({ address: '100.64.0.7', kept: false })
  expect(calls().match(/tailscale up/g)).toHaveLength(1)
  expect(run(restoreMachine()).answer).toEqual({ left: [], notes: [] })
  expect(calls()).toContain('tailscale logout')
  expect(has('/var/lib/rke2-action/mesh/packages')).toBe(false)
})

test('an existing login is kept, also after the teardown', () => {
  const { run, writeState, calls } = machine()
  writeState('login', 'Running')
  expect(run(script).answer).toMatchObject({ kept: true, tagged: false })
  run(restoreMachine())
  expect(calls()).not.toMatch(/tailscale (up|logout)/)
})

test.each([
  ['has logged in to another tailnet since', 'id', 'n2'],
  ['had a login that our package brought back', 'login', 'Running'],
])('Tailscale stays if the owner %s', (_, state, value) => {
  const { run, writeState, calls, enter, has } = machine()
  writeState('tags', '["tag:rke2"]')
  if (state === 'login') writeState(state, value)
  run(script)
  writeState(state, value)
  enter(['sh', '-c', 'mkdir /var/lib/tailscale; echo tailscale >/var/lib/rke2-action/mesh/packages'])
  if (state === 'login') enter(['rm', '/var/lib/rke2-action/mesh/was-stopped'])
  expect(run(restoreMachine()).answer).toEqual({
    left: [],
    notes: [expect.stringMatching(/^Tailscale stays/)],
  })
  expect(calls()).not.toMatch(/logout|--now tailscaled/)
  expect(has('/var/lib/tailscale')).toBe(true)
})

test('a login at another control server is an error', () => {
  const { run, writeState } = machine()
  writeState('login', 'Running')
  const ran = run(joinMesh({ keyParameter: '', server: 'https://headscale.example' }))
  expect(ran.stdout).toMatch(/logged in to Tailscale at https:\/\/controlplane.*tailscale login/)
})

test.each([
  ['authkey already used', /already been used/],
  ['authkey expired', /has expired/],
  ['requested tags [tag:x] are invalid or not permitted', /does not allow the tag/],
  ['invalid key: API key does not exist', /does not recognize/],
])('%s: the cause is named', (refusal, cause) => {
  const { run, writeState, calls } = machine()
  writeState('refusal', `${refusal}\n`)
  const ran = run(script)
  expect([ran.code, findCause(ran.stdout)?.cause]).toEqual([1, expect.stringMatching(cause)])
  // The owner gives up on the key, and logs in.
  writeState('login', 'Running')
  expect(run(script).answer).toMatchObject({ kept: true })
  run(restoreMachine())
  expect(calls()).not.toContain('tailscale logout')
})

test('a key without a tag is an error, and the machine logs out', () => {
  const { run, calls } = machine()
  expect(findCause(run(script).stdout)?.cause).toMatch(/has no tag/)
  expect(calls()).toMatch(/tailscale logout\n$/)
})

test('a control server that does not answer is reported', () => {
  const { run, writeState, calls } = machine()
  writeState('refusal', 'timeout waiting for Tailscale service to enter a Running state\n')
  writeState('curl', '7')
  expect(findCause(run(script).stdout)?.cause).toMatch(/can’t reach the Tailscale control server/)
  expect(calls()).toContain('systemctl restart tailscaled')
})

test('without a key, a machine outside the tailnet is an error', () => {
  expect(machine().run(joinMesh({ keyParameter: '', server: '' })).stdout).toContain(
    'there is no tailscale-key',
  )
})

test('a node whose tailnet address has changed is reported', () => {
  const { run, writeState, enter } = machine()
  writeState('login', 'Running')
  enter(['sh', '-c', 'mkdir -p /etc/rancher/rke2; echo "node-ip: 100.64.0.3" >/etc/rancher/rke2/config.yaml'])
  expect(run(script).stdout).toMatch(/to 100\.64\.0\.7, but the cluster knows it as 100\.64\.0\.3\. Give it/)
})

const MARK = '/var/lib/rke2-action/mesh/joined'

test.each([
  ['silent', {}, /tailscaled does not answer/],
  ['NoState', { status: ',"Health":["Tailscale is starting."]' }, /no answer from its control.*is starting/],
  ['Starting', {}, /neither a relay nor another machine/],
  ['NeedsLogin', {}, /has expired.*--force-reauth/],
  ['NeedsLogin', { prefs: ',"LoggedOut":true' }, /has not confirmed it/],
  ['NeedsMachineAuth', {}, /waiting for approval/],
  ['Stopped', {}, /is stopped/],
  ['InUseOtherUser', {}, /the state InUseOtherUser/],
  ['Running', { status: ',"TUN":false' }, /userspace-networking/],
  ['Running', { status: ',"Health":["this node is locked out; it will not"]' }, /Tailnet Lock/],
  ['Running', { status: ',"TailscaleIPs":["fd7a::7"]' }, /no IPv4 address/],
  ['Running', { prefs: ',"ShieldsUp":true' }, /--shields-up=false/],
])('the owner’s login in the state %s %j is explained, and stays as it is', (login, more, meaning) => {
  const { run, writeState, calls, enter, has } = machine()
  for (const [name, text] of Object.entries({ login, ...more })) writeState(name, text)
  expect(run(inVirtualTime(script)).stdout).toMatch(meaning)
  enter(['sh', '-c', 'mkdir /var/lib/tailscale; echo tailscale >/var/lib/rke2-action/mesh/packages'])
  expect(run(restoreMachine()).answer.notes).toEqual([expect.stringMatching(/^Tailscale stays/)])
  expect(calls()).not.toMatch(/tailscale (up|logout)/)
  expect(has('/var/lib/tailscale')).toBe(true)
})

test('our own login is renewed, and is ours while the control server is away', () => {
  const { run, writeState, calls } = machine()
  writeState('tags', '["tag:rke2"]')
  run(script)
  writeState('login', 'NeedsLogin')
  expect(run(script).answer).toMatchObject({ kept: false })
  expect(calls()).toContain('tailscale up --force-reauth')
  writeState('login', 'NoState')
  run(restoreMachine())
  expect(calls()).toContain('tailscale logout')
})

test('a login of ours that waited for approval is ours afterwards', () => {
  const { run, writeState } = machine()
  writeState('outcome', 'NeedsMachineAuth')
  writeState('refusal', 'timeout waiting for Tailscale service to enter a Running state\n')
  expect(run(script).stdout).toContain('waiting for approval')
  writeState('login', 'Running')
  expect(run(script).answer).toMatchObject({ kept: false })
})

test.each([
  ['its address', '100.64.0.7', false],
  ['another address', '100.64.0.8', true],
  ['nothing', '', true],
])('the mark of an earlier release has %s', (_, mark, kept) => {
  const { run, writeState, enter } = machine()
  writeState('login', 'Running')
  enter(['sh', '-c', `mkdir -p /var/lib/rke2-action/mesh; printf '${mark && `${mark}\\n`}' >${MARK}`])
  expect(run(script).answer).toMatchObject({ kept })
})

test('an upgrade says why a node has lost its address', () => {
  const { run, writeState, enter } = machine()
  writeState('login', 'NeedsLogin')
  enter(['sh', '-c', 'mkdir -p /etc/rancher/rke2; echo "node-ip: 100.64.0.7" >/etc/rancher/rke2/config.yaml'])
  expect(run(routeMesh('10.42.0.0/16', ['100.64.0.7'])).stdout).toContain('has expired')
})

test.each([
  ['nothing', '0'],
  ['*mesh/routes|*100.64.0.8*', expect.not.stringMatching(/^0$/)],
])('the unit fails only if a node’s route can’t be added: ip refuses %s', (refused, status) => {
  const { run, enter, writeState } = createMachine({
    tailscale: TAILSCALE,
    // Changes in /etc don't outlast a script.
    systemctl: 'cp /etc/systemd/system/rke2-action-mesh.service /var/lib/unit',
    ip: `case "$*" in ${refused}) exit 2 ;; esac`,
  })
  writeState('login', 'Running')
  expect(run(routeMesh('10.42.0.0/16', ['100.64.0.7', '100.64.0.8'])).answer).toEqual({})
  const start = 'eval "$(sed -n "s/^ExecStart=//p" /var/lib/unit | head -1)"; echo $?'
  expect(enter(['sh', '-c', start]).stdout.trim()).toEqual(status)
})
