import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SSMClient } from '@aws-sdk/client-ssm'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type ApiConnection, closeApiAccess, openApiAccess } from '../../src/operations/api-access.ts'
import { processMark } from '../../src/runtime/process-mark.ts'
import { storedKubeconfig } from '../decisions/state/stored-kubeconfig.ts'
import { startIdleProcess } from '../idle-process.ts'
import { answering } from '../platform/aws/model/answering.ts'
import { stepIo } from './step-io.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-access-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

// The test holds this address, and closes each connection.
const HOST = '127.0.64.43'
const SERVER = `https://${HOST}:6443`
const listener = createServer((socket) => socket.destroy())
beforeAll(() => once(listener.listen(6443, HOST), 'listening'))
afterAll(() => void listener.close())

// As a node could store it.
const kubeconfig = `${storedKubeconfig({ server: SERVER })}    exec: { command: touch }\n`

/** A step of a job, or a run outside of a workflow. */
function stepOf(apiAccess, hasPostStep = true, machines: readonly object[] = [], Value = kubeconfig) {
  const step = stepIo({}, { hasPostStep })
  const exported: Record<string, string> = {}
  const io = {
    ...step.io,
    tempDirectory: directory,
    exportVariable: (name: string, value: string) => void Object.assign(exported, { [name]: value }),
  }
  const answer = { Parameter: { Value }, InstanceInformationList: machines }
  const ssm = answering(new SSMClient({ region: 'eu-west-1' }), () => answer)
  const access: ApiConnection = {
    aws: { ssm, region: 'eu-west-1' },
    spec: { clusterName: 'demo', apiAccess },
  }
  return { ...step, exported, io, open: () => openApiAccess(access, io) }
}

const balancers = join(directory, 'demo.kubeconfig')

test.each(['session', 'balancer'] as const)(
  'a failed connection by %s is a warning with its cause, and the kubeconfig is written all the same',
  async (way) => {
    const { exported, lines, open, outputs } = stepOf(way)
    await open()
    expect(lines.join('\n')).toMatch(
      /^warning .*The cluster is up, but its API may be unreachable from here/m,
    )
    expect([exported['KUBECONFIG'], outputs['kubeconfig-path']]).toEqual([balancers, balancers])
    expect(readFileSync(balancers, 'utf8')).toContain(SERVER)
    expect(readFileSync(balancers, 'utf8')).not.toContain('exec')
  },
)

test('own machines have no free sessions: the API is reached at its own address, or the error explains it', async () => {
  const own = [{ InstanceId: 'mi-0aaaaaaaaaaaaaaaa', ResourceType: 'ManagedInstance' }]
  const { lines, open, state } = stepOf('session', true, own)
  await open()
  expect(state.size).toBe(0)
  expect(lines.join('\n')).toMatch(
    /cannot reach the API at https:\/\/127\.0\.64\.43:6443 .*\n.*from the network of your machines/,
  )
})

test('an invalid kubeconfig fails the step, and is not written', async () => {
  rmSync(balancers, { force: true })
  const { exported, open } = stepOf('session', true, [], storedKubeconfig({ server: 'http://127.0.0.1:1' }))
  await expect(open()).rejects.toFailWith(
    'kubeconfig-invalid',
    '/rke2-action/demo/kubeconfig',
    'invalid server',
  )
  expect(exported).toEqual({})
  expect(() => readFileSync(balancers)).toThrow('ENOENT')
})

test('with none, no kubeconfig is written', async () => {
  rmSync(balancers, { force: true })
  const { exported, open, outputs } = stepOf('none')
  await open()
  expect([exported, outputs]).toEqual([{}, {}])
  expect(() => readFileSync(balancers)).toThrow('ENOENT')
})

test('outside of a workflow, without a post step to close it, no session is opened', async () => {
  const { lines, open, outputs, state } = stepOf('session', false)
  await open()
  expect([lines, state.size, outputs['kubeconfig-path']]).toEqual([[], 0, balancers])
})

const STARTED = '12:00:00 0.9s new connections use demo-server-1\n'

test.each([
  ['failure', `${STARTED}12:01:00 60.0s connecting to another server`, true],
  ['failure', STARTED, false],
  ['success', `${STARTED}12:01:00 60.0s connecting to another server`, false],
])(
  'the end of a job stops the session process; after a %s its log is printed if something happened: %#',
  async (status, text, isLogged) => {
    const { io, lines, state } = stepOf('session')
    const child = startIdleProcess({ detached: true })
    await once(child, 'spawn')
    const log = join(directory, 'demo.session.log')
    writeFileSync(log, text)
    state.set('api-access', JSON.stringify({ pid: child.pid, mark: processMark(child.pid), log }))
    const ended = once(child, 'exit')
    await closeApiAccess(io, status)
    expect((await ended)[1]).toBe('SIGTERM')
    expect(lines.join('\n').includes('another server')).toBe(isLogged)
    expect(lines.join('\n')).not.toContain('SIGTERM')
  },
)
