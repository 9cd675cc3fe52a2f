import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CreateTagsCommand } from '@aws-sdk/client-ec2'
import { afterAll, beforeAll, expect } from '@jest/globals'
import {
  defaultBase,
  environmentOf,
  hostResidue,
  type LocalCloud,
  startLocalCloud,
} from '../../local-cloud/client.ts'
import { createBucket } from '../features/backups/test-bucket.ts'
import { dockerFiles, imageOf, writeArchive } from '../features/container-images/make-archive.ts'
import { story } from '../story.ts'
import { dist, FAST } from './cloud.ts'
import { ec2, onNode } from './run-command.ts'

const PROGRAM = join(dist, 'cli/index.js')
const [OLD, NEW] = ['v1.35.10+rke2r1', 'v1.36.6+rke2r1']
// With one server, the trial of HTTPS health checks takes 35 s at any speed of the cloud.
const SMALL = '--servers 1 --agents 0 --no-wireguard --no-hubble --health-check classic'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-commands-'))
let cloud: LocalCloud
let sources: string
beforeAll(async () => {
  const flags = ['--control-plane', 'light', ...FAST]
  cloud = await startLocalCloud(join(dist, 'local-cloud/index.js'), flags)
  sources = `--channel-url ${cloud.ready.channelUrl} --artifact-url ${cloud.ready.artifactUrl}`
})
afterAll(async () => {
  await cloud?.stop()
  rmSync(directory, { recursive: true, force: true })
})

function environment() {
  const { PATH, HOME, XDG_CACHE_HOME } = process.env
  const env = {
    PATH,
    HOME,
    XDG_CACHE_HOME,
    TMPDIR: directory,
    KUBECACHEDIR: directory,
    ...environmentOf(cloud.ready),
  }
  return { ...env, AWS_EC2_METADATA_DISABLED: 'true' }
}

const commandsRun = new Set<string>()

/** @param line arguments, separated by spaces @throws Error with the output if the exit code is another one */
function run(line: string, exitCode = 0): Promise<string> {
  const args = line.split(' ')
  commandsRun.add(args[0] ?? '')
  const options = { cwd: directory, env: environment(), timeout: 240_000 }
  return new Promise((resolve, reject) =>
    execFile(process.execPath, [PROGRAM, ...args], options, (error, stdout, stderr) => {
      const ended = error ? (error.code ?? error.signal) : 0
      if (ended === exitCode) resolve(stdout + stderr)
      else reject(new Error(`${line} ended with ${ended}:\n${stdout}${stderr}`))
    }),
  )
}

async function outputsOf(line: string): Promise<Record<string, string>> {
  const lines = (await run(`${line} --json`)).split('\n')
  return JSON.parse(lines.findLast((one) => one.startsWith('{')) ?? '').outputs
}

const account = () => ({ endpoint: cloud.ready.endpoint, env: environmentOf(cloud.ready) })
const kubectl = (line: string) => run(`kubeconfig shop -- ${cloud.ready.kubectl} ${line}`)
const read = (...path: string[]) => readFileSync(join(directory, ...path), 'utf8')

/** Asked of the local cloud itself, not of the program under test. */
async function resources(): Promise<string[]> {
  const answer = await fetch(`${cloud.ready.endpoint}/_local-cloud/resources`)
  const all: { id: string; managed?: boolean }[] = await answer.json()
  return all.filter(({ managed }) => !managed).map(({ id }) => id)
}
const instances = async () => (await resources()).filter((id) => id.startsWith('i-'))

/** Sends a signal to the program once it has printed something that matches. @returns also the files left */
async function interrupted(signal: NodeJS.Signals, text: RegExp, args: string[]) {
  const TMPDIR = mkdtempSync(join(directory, 'interrupted-'))
  const child = spawn(process.execPath, [PROGRAM, ...args], { env: { ...environment(), TMPDIR } })
  let output = ''
  child.stdout.on('data', (more) => {
    const isNew = !text.test(output)
    output += more
    if (isNew && text.test(output)) child.kill(signal)
  })
  const [exitCode] = await once(child, 'exit')
  return { exitCode, files: readdirSync(TMPDIR), output }
}

const step = story('one small cluster lives through every command of the committed program')

step('setup writes the roles, and plan lists the cluster; neither creates anything', async () => {
  const setup = await outputsOf('setup acme/shop')
  expect(read(setup['template-path'])).toContain('AWS::IAM::Role')
  expect(setup['workflow']).toContain('arn:aws:iam::123456789012:role/')
  expect(Number((await outputsOf(`plan shop --ttl 4h ${SMALL} ${sources}`))['changes'])).toBeGreaterThan(5)
  expect(await resources()).toEqual([])
})

let image: string
step('bake-image leaves an image, and no machine', async () => {
  image = (await outputsOf(`bake-image --rke2-version ${OLD} ${sources}`))['image-id']
  expect(await resources()).toContain(image)
  expect(await instances()).toEqual([])
})

step('up creates a verified cluster from that image', async () => {
  const log = await run(`up shop --ttl 4h ${SMALL} --rke2-version ${OLD} ${sources} --report-path first.json`)
  expect(log).toContain(image)
  const { verdict, findings } = JSON.parse(read('first.json'))
  expect(verdict).toBe('pass')
  expect(findings).toContainEqual(expect.objectContaining({ name: 'conformance', status: 'pass' }))
})

step('kubectl works through kubeconfig, and exec returns the exit code of the node', async () => {
  const stock = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'stock' }, data: { apples: '7' } }
  writeFileSync(join(directory, 'stock.json'), JSON.stringify(stock))
  expect(await kubectl('apply -f stock.json')).toBe('configmap/stock created\n')
  expect(await run('exec shop --on server-1 -- ls /etc/rancher/rke2 /missing', 2)).toContain('config.yaml')
})

step('kubeconfig stays connected until Ctrl-C, and then deletes its file', async () => {
  const kept = await interrupted('SIGINT', /export KUBECONFIG=\S+\n/, ['kubeconfig', 'shop'])
  expect(kept).toMatchObject({ exitCode: 0, files: [] })
})

step('SIGTERM also ends the command that kubeconfig runs', async () => {
  const command = ['sh', '-c', 'echo begun; exec sleep 60']
  const stopped = await interrupted('SIGTERM', /begun/, ['kubeconfig', 'shop', '--', ...command])
  expect(stopped).toEqual({ exitCode: 130, files: [], output: 'begun\n' })
})

step('verify has its own exit code for a cluster that is not highly available', async () => {
  const output = await run('verify shop --checks etcd --drills lose-one-server --json', 3)
  const events = output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(events[0]).toMatchObject({ type: 'log', level: 'info', phase: 'verify-ha' })
  expect(events.at(-1)).toMatchObject({ type: 'result', exitCode: 3, outputs: { verdict: 'fail' } })
  expect(output).toContain('lose-one-server')
})

step('load puts an image on the node', async () => {
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch
  const files = dockerFiles({ 'localhost/shop:pr': imageOf(['pr'], architecture) })
  writeArchive(join(directory, 'shop.tar'), files)
  expect(await run('load shop shop.tar')).toMatch(/shop:pr.* is on 1 node/)
})

step('backup writes a snapshot and its record to S3, and list finds them', async () => {
  const { endpoint, accessKeyId, secretAccessKey } = cloud.ready
  const bucket = await createBucket({ endpoint, accessKeyId, secretAccessKey }, 'acme')
  const { backup, objects } = await outputsOf('backup shop --backup-to s3://acme')
  const key = backup.replace('s3://acme/', '')
  expect(await bucket.keys('shop/')).toEqual([key, key.replace(/db$/, 'json')])
  expect(Number(objects)).toBeGreaterThan(10)
  expect(JSON.parse((await outputsOf('list s3://acme'))['backups'])).toMatchObject([{ url: backup }])
})

step('upgrade installs the next release', async () => {
  await run(`upgrade shop --rke2-version ${NEW} ${sources} --checks etcd,nodes --report-path upgrade.json`)
  // The detail has the version that the kubelet reports.
  expect(JSON.parse(read('upgrade.json')).findings).toContainEqual(
    expect.objectContaining({ name: 'nodes', status: 'pass', detail: expect.stringContaining(NEW) }),
  )
})

step('save makes an image of the server, and starts the cluster again with its data', async () => {
  const saved = await outputsOf('save shop --as stocked')
  expect(await resources()).toEqual(expect.arrayContaining(JSON.parse(saved['image-ids'])))
  expect(await kubectl('get configmap stock -o jsonpath={.data.apples}')).toBe('7')
})

step('recover restores the quorum that a lost voter has taken with it, and keeps the data', async () => {
  // A voter that never starts is like a lost second server, without the cost of starting one.
  const tls = '/var/lib/rancher/rke2/server/tls/etcd'
  const curl = `curl -sSf --cacert ${tls}/server-ca.crt --cert ${tls}/client.crt --key ${tls}/client.key`
  const voter = '{"peerURLs":["https://127.0.0.9:2380"]}'
  await onNode(
    account(),
    'shop-server-1',
    `${curl} https://127.0.0.1:2379/v3/cluster/member/add -d '${voter}' || exit`,
    'while curl -sm 2 127.0.0.1:2381/health | grep -q true; do sleep 1; done',
  )
  expect(await run('recover shop --confirm shop --checks etcd')).toContain('the only member of etcd')
  expect(await kubectl('get configmap stock -o jsonpath={.data.apples}')).toBe('7')
})

step('scale adds an agent, which gets the loaded image', async () => {
  await run('scale shop --agents 1')
  expect(await instances()).toHaveLength(2)
  expect(await run('exec shop --on agents -- crictl images')).toMatch(/shop-agent-1: .*shop:pr/)
})

step('verify passes, and report compares its report with the first one', async () => {
  const verified = await outputsOf('verify shop --checks etcd,nodes,connectivity --report-path second.json')
  expect(verified['verdict']).toBe('pass')
  const text = await run('report second.json --compare-with first.json --html-path page.html')
  expect(text).toContain('new nodes: agent-1')
  expect(read('page.html')).toContain('shop-agent-1')
})

step('list and logs show the cluster', async () => {
  const { clusters, saved } = await outputsOf('list')
  expect(JSON.parse(clusters)).toMatchObject([{ name: 'shop', servers: 1, agents: 1, rke2Version: NEW }])
  expect(JSON.parse(saved)).toMatchObject([{ name: 'stocked' }])
  const logs = await outputsOf('logs shop')
  expect(readFileSync(join(logs['directory'], 'shop-agent-1/node.log'), 'utf8')).toContain('rke2-agent')
})

step('recover, sweep and invite spare a healthy cluster, and down withdraws an invitation', async () => {
  const before = await resources()
  expect(await outputsOf('recover shop --dry-run')).toMatchObject({ steps: '[]' })
  expect(await outputsOf('sweep')).toMatchObject({ swept: '[]', kept: '["shop"]' })
  expect(await run('invite shop --servers 1 --agents 1', 1)).toContain('shop has EC2 instances')
  expect(await run('invite berlin --servers 1 --agents 0')).toContain('/berlin/join-server')
  expect(await resources()).not.toEqual(before)
  await run('down berlin')
  expect(await resources()).toEqual(before)
})

step('down and sweep leave nothing but the key, which backups need', async () => {
  await run('down shop')
  expect(await instances()).toEqual([])
  const Tags = [{ Key: 'rke2-action:expires-at', Value: '2020-01-01T00:00:00Z' }]
  await ec2(account()).send(new CreateTagsCommand({ Resources: [image], Tags }))
  await run('sweep --delete-saved stocked')
  await run('sweep')
  expect(await resources()).toEqual(['/rke2-action-backups/key'])
})

// local.test.ts and without-root.test.ts create clusters with `local`.
step('local checks its options, and completion knows the commands', async () => {
  expect(await run('local --control-plane light --servers 2', 2)).toMatch(/servers: .*2/)
  expect(await run('completion bash')).toContain('bake-image')
})

step('that was every command, and nothing is left on this machine', async () => {
  const listed = (await run('--help')).match(/(?<=^ {2})[a-z-]+(?= {2})/gm) ?? []
  commandsRun.delete('--help')
  expect(commandsRun).toEqual(new Set(listed))
  await cloud.stop()
  expect(hostResidue(cloud.ready.pid, defaultBase(process.env))).toEqual([])
})
