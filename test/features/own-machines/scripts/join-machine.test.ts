import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import {
  joinScript,
  proxyScriptParts,
  restoreMachine,
} from '../../../../src/features/own-machines/machine-scripts.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { issueCertificate } from '../../../issue-certificate.ts'
import { createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'

type Machine = ReturnType<typeof createMachine>

const CODE = 'activation-code-of-20'
const OWNERS = '[default]\naws_access_key_id = AKIAOWNER\naws_secret_access_key = theirs\n'

/** Like the real agent, it registers a second time only with -y, and notes each registration in a file that stays. */
const AGENT = `
echo "amazon-ssm-agent $*" >>"$FAKE/calls"
[ "$2" != -clear ] || exec rm -f "$FAKE"/{registered,accepted}
[ ! -e "$FAKE/registered" ] || [ "$2" = -y ] || exit 1
mkdir -p /var/lib/amazon/ssm
touch "$FAKE"/{registered,accepted} /var/lib/amazon/ssm/registration`

/** An agent that starts gets its keys, while AWS accepts its registration. */
const SYSTEMCTL = `
if [[ $1 = *start && -e $FAKE/accepted ]] && ! grep -qs of-the-agent /root/.aws/credentials; then
  printf '[%s]\\naws_session_token = of-the-agent\\n' "$(cat "$FAKE/profile" 2>/dev/null || echo default)" >>/root/.aws/credentials
fi${FAKE_SYSTEMCTL}`

const machineWithAgent = (fakes = {}) =>
  createMachine({ systemctl: SYSTEMCTL, 'amazon-ssm-agent': AGENT, sleep: '', ...fakes })

/** Runs a command with the machine's own /root, and the agent's settings. */
function runAsRoot(machine: Machine, command: string) {
  mkdirSync(`${machine.home}/root/.aws`, { recursive: true })
  const prepare = `mount --bind "$FAKE/root" /root || exit 9
mkdir -p /etc/amazon/ssm
echo "{\\"Profile\\": {\\"ShareProfile\\" : \\"$(cat "$FAKE/profile" 2>/dev/null)\\"}}" >/etc/amazon/ssm/amazon-ssm-agent.json`
  const { status, stdout, stderr } = machine.enter(['sh', '-c', `${prepare}\n${command}`])
  return { status, output: stdout + stderr }
}

function join(machine: Machine, { cluster = 'berlin', id = 'a-1' } = {}) {
  machine.writeState('join', joinScript({ cluster, region: 'eu-west-1', activation: { id, code: CODE } }))
  // From standard input, as with ssh.
  return runAsRoot(machine, 'sh <"$FAKE/join"')
}

function writeKeys(machine: Machine, text: string): void {
  mkdirSync(`${machine.home}/root/.aws`, { recursive: true })
  writeFileSync(`${machine.home}/root/.aws/credentials`, text)
}

const readKeys = (machine: Machine) => readFileSync(`${machine.home}/root/.aws/credentials`, 'utf8')
const deregister = (machine: Machine) => rmSync(`${machine.home}/accepted`)
const changesOf = (machine: Machine) => machine.calls().replace(/^systemctl list-units.*\n/gm, '')

test('the join script registers a machine, and no later script registers it again', () => {
  const machine = machineWithAgent()
  expect(join(machine)).toEqual({ status: 0, output: expect.stringContaining('has joined berlin.') })
  expect(machine.calls()).toContain(`amazon-ssm-agent -register -code ${CODE} -id a-1 -region eu-west-1\n`)
  const already = expect.stringContaining('has joined berlin already')
  expect(join(machine)).toEqual({ status: 0, output: already })
  expect(join(machine, { id: 'a-2' })).toEqual({ status: 0, output: already })
  expect(join(machine, { cluster: 'paris', id: 'a-3' })).toEqual({ status: 1, output: already })
  expect(machine.calls().match(/-register/g)).toHaveLength(1)
})

test('a machine that has lost its registration is told so by its old script, and registered by a new one', () => {
  const machine = machineWithAgent()
  join(machine)
  deregister(machine)
  expect(join(machine)).toEqual({
    status: 1,
    output: expect.stringMatching(/gets no keys from AWS.*run invite-machines/s),
  })
  expect(machine.calls()).not.toContain('-register -y')
  expect(join(machine, { id: 'a-2' })).toEqual({
    status: 0,
    output: expect.stringContaining('joined berlin.'),
  })
})

test('the keys that the agent has left behind don’t keep a new script from registering it', () => {
  const machine = machineWithAgent()
  join(machine)
  deregister(machine)
  expect(readKeys(machine)).toContain('[default]')
  expect(join(machine, { id: 'a-2' }).status).toBe(0)
})

test.each([
  ['before it was invited', false],
  ['after it had joined', true],
])('a machine that was registered for something else %s keeps that registration', (_, hasJoined) => {
  const machine = machineWithAgent()
  if (hasJoined) join(machine)
  runAsRoot(machine, 'amazon-ssm-agent -register -y; touch -d tomorrow /var/lib/amazon/ssm/registration')
  expect(join(machine, { id: 'a-2' })).toEqual({
    status: 1,
    output: expect.stringContaining('-register -clear'),
  })
  expect(machine.calls()).toMatch(/systemctl start amazon-ssm-agent\n$/)
})

test.each([
  ['long-lived', OWNERS],
  ['temporary', `${OWNERS}aws_session_token = theirs\n`],
])('the owner’s %s keys in the profile that the agent would write stop the script', (_, keys) => {
  const machine = machineWithAgent()
  writeKeys(machine, keys)
  expect(join(machine)).toEqual({ status: 1, output: expect.stringContaining('ShareProfile') })
  expect(changesOf(machine)).toBe('')
})

test('with a ShareProfile, the owner’s default profile outlasts the joining and the teardown', () => {
  const machine = machineWithAgent({ 'systemd-run': 'shift 3; exec "$@"' })
  machine.writeState('profile', 'ssm')
  writeKeys(machine, OWNERS)
  expect(join(machine).status).toBe(0)
  expect(join(machine).output).toContain('already')
  expect(readKeys(machine)).toContain('[ssm]')
  expect(runAsRoot(machine, commandLine(restoreMachine())).status).toBe(0)
  expect(readKeys(machine)).toBe(OWNERS)
})

/** dnf installs the agent once somebody has imported AWS's key. */
const SIGNED = `
echo "dnf $*" >>"$FAKE/calls"
[ -e "$FAKE/key" ] || { echo 'Public key for amazon-ssm-agent.rpm is not installed'; exit 1; }
printf '#!/bin/sh\n' >"$FAKE/bin/amazon-ssm-agent"; chmod +x "$FAKE/bin/amazon-ssm-agent"`

test('on Red Hat’s systems, the agent is AWS’s own package, and only with its signature', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL, dnf: SIGNED, uname: 'echo aarch64', sleep: '' })
  expect(join(machine)).toEqual({
    status: 1,
    output: expect.stringMatching(/rpm --import[\s\S]*verify-agent-signature/),
  })
  expect(changesOf(machine)).toBe(
    'dnf install -y --setopt=localpkg_gpgcheck=1 https://s3.eu-west-1.amazonaws.com/amazon-ssm-eu-west-1/latest/linux_arm64/amazon-ssm-agent.rpm\n'.repeat(
      6,
    ),
  )
  machine.writeState('key', '')
  expect(join(machine)).toEqual({ status: 0, output: expect.stringContaining('has joined berlin.') })
})

test('a machine that still has the RKE2 of another cluster does not join', () => {
  const machine = machineWithAgent()
  const joinedTo = (cluster) =>
    `mkdir -p /var/lib/rke2-action /var/lib/rancher/rke2/agent; cd /var/lib/rke2-action; touch installed; echo ${cluster} a-0 >joined`
  machine.enter(['sh', '-c', joinedTo('paris')])
  expect(join(machine)).toEqual({ status: 1, output: expect.stringContaining('data of the cluster paris') })
  expect(changesOf(machine)).toBe('')
  machine.enter(['sh', '-c', joinedTo('berlin')])
  expect(join(machine).status).toBe(0)
})

test('a machine that is still leaving a cluster registers when that is done', () => {
  const systemctl = `if [ "$1" = list-units ]; then [ -e "$FAKE/left" ] || echo rke2-action-leave.timer; exit; fi${FAKE_SYSTEMCTL}`
  const sleep = 'touch "$FAKE/left"; rm -f "$FAKE/registered"'
  const machine = createMachine({ systemctl, sleep, 'amazon-ssm-agent': AGENT })
  machine.writeState('registered', '')
  expect(join(machine)).toEqual({ status: 0, output: expect.stringMatching(/^Waiting until.*has joined/s) })
})

test('the join script fits into a free parameter', () => {
  const activation = { id: crypto.randomUUID(), code: CODE }
  const script = joinScript({ cluster: 'x'.repeat(63), region: 'ap-southeast-1', activation })
  expect(Buffer.byteLength(script)).toBeLessThan(4096 - 20)
})

test('behind a proxy, the agent registers through it, and a teardown takes the proxy and the CA away', () => {
  const machine = machineWithAgent({
    'amazon-ssm-agent': `echo "through $https_proxy" >>"$FAKE/calls"${AGENT}`,
    'update-ca-certificates':
      'echo "trusting $(ls /usr/local/share/ca-certificates | wc -l)" >>"$FAKE/calls"',
    'systemd-run': '',
  })
  const CERTIFICATES = issueCertificate(['Company']).cert.repeat(12).trim()
  const parts = proxyScriptParts({
    PROXY_URL: 'http://ci:a$b@proxy:3128',
    DIRECT_HOSTS: '.corp',
    CERTIFICATES,
  })
  expect(parts.map(({ length }) => length <= 4096)).toEqual([true, true])
  const activation = { id: 'a-1', code: CODE }
  machine.writeState(
    'join',
    [...parts, joinScript({ cluster: 'berlin', region: 'eu-west-1', activation })].join('\n'),
  )
  const dropIns = 'ls /etc/systemd/system/*/rke2-action-proxy.conf'
  const { output } = runAsRoot(
    machine,
    `sh <"$FAKE/join" && ${dropIns} && sh -c '${commandLine(restoreMachine())}' && ${dropIns}`,
  )
  expect(output).toMatch(/amazon-ssm-agent\.service\.d.*rke2-server\.service\.d.*"left":\[\].*No such file/s)
  expect(machine.calls()).toMatch(/trusting 12\n.*through http:\/\/ci:a\$b@proxy:3128\n.*trusting 0\n/s)
  expect(machine.has('/var/lib/rke2-action/proxy.env')).toBe(false)
})
