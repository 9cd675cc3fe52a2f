import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { lastLines } from './measure-action.ts'
import { BACKUPS, ONE_SERVER, type Site } from './restore-site.ts'

interface Kill {
  readonly action: 'backup' | 'cluster'
  /** The run is killed at this line of its log, or at this call to AWS, or together with this process on the server. */
  readonly at: RegExp | { call: string } | { process: string; after: RegExp }
}

export const KILLS: readonly Kill[] = [
  { action: 'backup', at: { call: 'iam:GetRolePolicy' } },
  { action: 'backup', at: /taking a snapshot/ },
  { action: 'backup', at: { process: '[e]tcd-snapshot save', after: /./ } },
  { action: 'backup', at: { process: '[e]tcd-snapshot prune', after: /./ } },
  { action: 'backup', at: { call: 's3:PutObject' } },
  { action: 'backup', at: { call: 's3:GetObject' } },
  { action: 'backup', at: { call: 's3:DeleteObject' } },
  { action: 'cluster', at: { call: 'ec2:CreateVpcEndpoint' } },
  { action: 'cluster', at: { call: 'ec2:RunInstances' } },
  { action: 'cluster', at: /copying the snapshot/ },
  { action: 'cluster', at: { call: 'ec2:AuthorizeSecurityGroupEgress' } },
  { action: 'cluster', at: { process: '[c]luster-reset-restore-path=/', after: /copying the snapshot/ } },
  { action: 'cluster', at: /installing RKE2/ },
  { action: 'cluster', at: /is starting/ },
  { action: 'cluster', at: /API ready/ },
]

/** Kills a run, and runs it again. @returns what went wrong */
export async function killAndRepeat(site: Site, kill: Kill, number: number): Promise<string | undefined> {
  const isBackup = kill.action === 'backup'
  const name = isBackup ? 'prod' : `killed-${number}`
  const inputs = isBackup ? {} : { ...ONE_SERVER, 'restore-from': BACKUPS }
  if (!(await interrupt(site, kill, name, () => site.start(kill.action, name, inputs))))
    return 'it ended before the kill'
  if (!(await hasGoodCopy(site))) return 'the last good copy is lost'
  const again = await site.start(kill.action, name, inputs).ended
  if (!isBackup) await site.run('teardown', name)
  if (again.code !== 0 || !/read back|nothing is missing/.test(again.lines.join())) return lastLines(again)
  const keys = await site.bucket.keys('prod/')
  return keys.length === 2 && (await hasGoodCopy(site)) ? undefined : `the bucket has ${keys.join(', ')}`
}

async function interrupt(
  site: Site,
  { at }: Kill,
  name: string,
  start: () => ReturnType<Site['start']>,
): Promise<boolean> {
  const control = (path: string, init?: RequestInit) =>
    fetch(`${site.cloud.endpoint}/_local-cloud/${path}`, init)
  const call = 'call' in at ? at.call : ''
  const count = async () => ((await (await control('calls')).json()) as Record<string, number>)[call]
  const before = await count()
  // The server does the work, gets no answer and repeats the call, so it is still at this step when it is killed.
  if (call.startsWith('s3:'))
    await control('faults', {
      method: 'POST',
      body: JSON.stringify({ name: `lose-answer:${call.slice(3)}`, count: 6 }),
    })
  const { child, ended } = start()
  let log = ''
  child.stdout?.on('data', (data) => {
    log += data
  })
  const isDue = async () =>
    'call' in at ? (await count()) !== before : ('after' in at ? at.after : at).test(`${log} `)
  while (child.exitCode === null && !(await isDue())) await sleep(20)
  // These patterns only see the processes of that sandbox.
  if ('process' in at)
    await site.onServer(
      name,
      `timeout 90 sh -c 'until pgrep -f "${at.process}"; do sleep 0.02; done' && kill -9 $(pgrep -f '${at.process}|[b]ackup.py')`,
    )
  child.kill('SIGKILL')
  if (call.startsWith('s3:')) await site.onServer(name, "kill -9 $(pgrep -f '[b]ackup.py')")
  await control('faults', { method: 'DELETE' })
  return (await ended).code !== 0
}

/** Whether the backup that a restore would choose is whole. */
async function hasGoodCopy({ bucket }: Site): Promise<boolean> {
  const record = (await bucket.keys('prod/')).findLast((key) => key.endsWith('.json'))
  if (!record) return false
  const snapshot = await bucket.get(record.replace(/json$/, 'db'))
  return (
    JSON.parse(String(await bucket.get(record))).sha256 ===
    createHash('sha256').update(snapshot).digest('hex')
  )
}
