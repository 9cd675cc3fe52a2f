import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { setupNames } from '../../src/decisions/permissions/repository.ts'
import { writeRecording } from '../simulator/account/recording.ts'
import { play } from '../simulator/play.ts'
import { loadProgram, type Program } from '../simulator/process/load-program.ts'

const SETTINGS =
  "--rke2-version v1.35 --server-labels team=shop --agent-labels team=web --rke2-config '{kubelet-arg: [max-pods=200]}' --node-setup 'modprobe nfs'"
const SMALL = `--servers 1 --agents 1 --balancer none --ttl 30d ${SETTINGS}`
const OWN = '--machines own --servers 1 --agents 0'
const BACKUPS = '--backup-to s3://acme --backup-every 6h'

/** The commands behind each recorded account. `join HOSTNAME` runs the script of `invite` on one of the user's own machines. */
const ACCOUNTS = {
  ec2: [
    `up shop --servers 3 --ttl 30d ${SETTINGS} ${BACKUPS} --node-groups '[{name: db, count: 1, instance-type: m7i.large}]' --load-balancer internet-facing --allowed-cidrs 198.51.100.0/24,203.0.113.0/24 --expose 443 --tags team=shop --images ./first.tar`,
  ],
  own: [
    'invite shop --topology datacenter --servers 1 --agents 1',
    ...['server-1', 'agent-1', 'balancer-1', 'balancer-2'].map((hostname) => `join ${hostname}`),
    `up shop --topology datacenter --servers 1 --agents 1 --balancer-address 192.168.10.5 ${SETTINGS}`,
  ],
  'own-ttl': [`invite shop ${OWN}`, 'join server-1', `up shop ${OWN} --ttl 30d`],
  protected: [`up shop --servers 1 --agents 1 --balancer none --protect ${SETTINGS} ${BACKUPS}`],
  backup: [`up shop ${SMALL} ${BACKUPS}`, 'backup shop', 'down shop'],
  save: [`up shop ${SMALL}`, 'save shop --as golden --then delete'],
}

const FIXTURES = 'test/fixtures/releases'

async function playAll(program: Program, commands: string[]) {
  const played = await play({ program, addsTtl: false })
  for (const command of commands) {
    const [word, hostname] = command.split(' ')
    if (word === 'join') await played.joinOwn({ cluster: 'shop', role: hostname.split('-')[0], hostname })
    else {
      const { exitCode, text } = await played.run(command.replace('DIRECTORY', played.directory))
      if (exitCode !== 0) throw new Error(`${command}:\n${text}`)
    }
  }
  return played
}

/** Records what the checkout in `source` stores, as the fixtures of `release`. */
export async function recordRelease(release: string, source: string): Promise<void> {
  const program = await loadProgram(source)
  for (const [name, commands] of Object.entries(ACCOUNTS)) {
    const { account, close } = await playAll(program, commands)
    writeRecording(account, `${release}-${name}`, commands)
    close()
  }
  const { directory, close } = await playAll(program, [
    'up shop --servers 3 --agents 1 --ttl 4h --drills lose-one-server --report-path DIRECTORY/ha-report.json',
  ])
  const report = readFileSync(join(directory, 'ha-report.json'), 'utf8')
  writeFileSync(`${FIXTURES}/${release}-report.json.gz`, gzipSync(report.replaceAll(`${directory}/`, '')))
  execFileSync(process.execPath, [join(source, 'dist/cli/index.js'), 'setup', 'acme/shop'], {
    cwd: directory,
    env: {},
  })
  const template = readFileSync(join(directory, `${setupNames({ path: 'acme/shop' }).stack}.json`))
  writeFileSync(`${FIXTURES}/${release}-stack.json.gz`, gzipSync(template))
  close()
}
