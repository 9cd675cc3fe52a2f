import { expect, test } from '@jest/globals'
import { findCause } from '../../../../src/decisions/failures/causes.ts'
import { joinMesh, restoreMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'

const KEY = 'tskey-auth-5ecre7'

/** A fake tailscale with the output of the real one. `refusal` is the error of `up`, `tags` are those of the key. */
const TAILSCALE = `
echo "tailscale $*" >>"$FAKE/calls"
case "$1" in
  status) state=$(cat "$FAKE/login" 2>/dev/null || echo NeedsLogin)
    printf '{"BackendState":"%s","TailscaleIPs":["100.64.0.7","fd7a::7"],"Self":{"DNSName":"hv-1.example.ts.net.","Tags":%s}}' "$state" "$(cat "$FAKE/tags" 2>/dev/null || echo null)" ;;
  ip) [ -e "$FAKE/login" ] && { cat "$FAKE/address" 2>/dev/null || echo 100.64.0.7; } ;;
  debug) echo '{"ControlURL":"https://controlplane.tailscale.com"}' ;;
  up) if [ -e "$FAKE/refusal" ]; then cat "$FAKE/refusal" >&2; exit 1; fi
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

const script = joinMesh({ clusterCidr: '10.42.0.0/16', keyParameter: '/edge/key', server: '' })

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
  ['has logged in to another tailnet since', 'address', '100.64.9.9'],
  ['had a login that our package brought back', 'login', 'Running'],
])('Tailscale stays if the owner %s', (_, state, value) => {
  const { run, writeState, calls, enter, has } = machine()
  writeState('tags', '["tag:rke2"]')
  writeState(state, value)
  run(script)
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
  const ran = run(
    joinMesh({ clusterCidr: '10.42.0.0/16', keyParameter: '', server: 'https://headscale.example' }),
  )
  expect(ran.stdout).toMatch(/logged in to Tailscale at https:\/\/controlplane.*tailscale logout/)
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
  // The login may have succeeded.
  run(restoreMachine())
  expect(calls()).toContain('tailscale logout')
})

test('a key without a tag is an error, and the machine logs out', () => {
  const { run, calls } = machine()
  expect(findCause(run(script).stdout)?.cause).toMatch(/has no tag/)
  expect(calls()).toMatch(/tailscale logout\n$/)
})

test('a control server that does not answer is reported', () => {
  const { run, writeState } = machine()
  writeState('refusal', 'timeout waiting for Tailscale service to enter a Running state\n')
  writeState('curl', '7')
  expect(findCause(run(script).stdout)?.cause).toMatch(/can’t reach the Tailscale control server/)
})

test('without a key, a machine outside the tailnet is an error', () => {
  expect(
    machine().run(joinMesh({ clusterCidr: '10.42.0.0/16', keyParameter: '', server: '' })).stdout,
  ).toContain('there is no tailscale-key')
})

test('a node whose tailnet address has changed is reported', () => {
  const { run, writeState, enter } = machine()
  writeState('login', 'Running')
  enter(['sh', '-c', 'mkdir -p /etc/rancher/rke2; echo "node-ip: 100.64.0.3" >/etc/rancher/rke2/config.yaml'])
  expect(run(script).stdout).toMatch(/machine to 100\.64\.0\.7, but the cluster knows it as 100\.64\.0\.3/)
})
