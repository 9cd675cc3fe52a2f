import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { unitFile } from '../../local-cloud/src/simulated-rke2/artifacts/systemd-units.ts'
import { installBackup } from '../../src/features/backups/backup-scripts.ts'
import { commandLine } from '../../src/platform/nodes/script.ts'
import { type Guest, INTERNET } from './guest.ts'

// The guest as a node: the real systemd and cloud-init, with programs that do nothing in place of RKE2 and the SSM agent.

export const RELEASE = { version: 'v1.35.4+rke2r1', artifactsUrl: `${INTERNET}/rke2` }

const shipped = (name: string) => readFileSync(`local-cloud/src/simulated-rke2/artifacts/${name}`, 'utf8')

/** Puts a release with RKE2's units on the guest's internet. */
export function serveRelease(guest: Guest) {
  const tree = guest.served('tree')
  const files = {
    'bin/rke2': '#!/bin/sh\nexec systemd-notify --ready --exec \\; sleep infinity\n',
    'bin/rke2-killall.sh': shipped('rke2-killall.sh'),
    'bin/rke2-uninstall.sh': shipped('rke2-uninstall.sh'),
    'lib/systemd/system/rke2-server.service': unitFile('server'),
    'lib/systemd/system/rke2-agent.service': unitFile('agent'),
  }
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(tree, name)), { recursive: true })
    writeFileSync(join(tree, name), text, { mode: name.startsWith('bin/') ? 0o755 : 0o644 })
  }
  const pack = `tar -czf rke2.linux-amd64.tar.gz -C "$0" bin lib
    touch rke2-images-{core,cilium}.linux-amd64.tar.zst && sha256sum rke2* >sha256sum-amd64.txt`
  execFileSync('bash', ['-ec', pack, tree], { cwd: dirname(guest.served('rke2/any')) })
}

/** The SSM agent's exit code for "reboot, and run this again". */
const REBOOT = 194

/** Runs a script as the SSM agent does, and parses its answer. @param launcher starts the agent's shell */
export async function runScript(guest: Guest, instanceId: string, script, launcher = '') {
  const command = `export AWS_SSM_INSTANCE_ID=${instanceId}; ${commandLine(script)}`
  const { code, output } = await guest.attempt(
    'root',
    `exec ${launcher} env -i PATH=/usr/sbin:/usr/bin sh`,
    command,
  )
  if (code === REBOOT) {
    await guest.reboot(() => guest.attempt('root', 'shutdown -r now'))
    return runScript(guest, instanceId, script, launcher)
  }
  if (code !== 0) throw new Error(`${script.name} ended with ${code}:\n${output}`)
  return script.answer.parse(JSON.parse(output))
}

export const scheduleBackups = (instanceId: string) =>
  installBackup({
    bucket: '',
    folder: 'demo',
    keep: 1,
    everySeconds: 86_400,
    servers: [instanceId],
    bootstrapKey: '',
    snapshotKey: '00'.repeat(32),
    record: {},
  })

/** Each unit's state once it has settled, with how often systemd had to restart it. */
export async function statesOf(guest: Guest, ...units: string[]) {
  const states = await guest.run(
    'root',
    `for unit in ${units.join(' ')}; do
      while systemctl list-jobs | grep -qF " $unit."; do sleep 0.5; done
      echo "$(systemctl is-active "$unit") $(systemctl show --value -p NRestarts "$unit")"
    done`,
  )
  return Object.fromEntries(states.split('\n').map((state, at) => [units[at], state]))
}

export const allRunning = (...units: string[]) => Object.fromEntries(units.map((unit) => [unit, 'active 0']))

/** systemd's remarks on all units that our scripts have written or changed; empty if it has none. */
export const verifyUnits = (guest: Guest) =>
  guest.run(
    'root',
    `shopt -s nullglob
    systemd-analyze verify --man=no /{etc,run,usr/local/lib}/systemd/system/rke2-*.service apt-daily{,-upgrade}.service
    journalctl --boot --quiet --output=cat _PID=1 | grep -E 'rke2.*([Ii]gnoring|marked|[Uu]nknown)|ordering cycle' || true`,
  )
