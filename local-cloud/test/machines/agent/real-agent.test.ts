import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test } from '@jest/globals'
import { faultOf, findRealAgent } from '../../../src/machines/agent/real-agent.ts'

const root = mkdtempSync(join(tmpdir(), 'ssm-agent-'))
afterAll(() => rmSync(root, { recursive: true }))

const PROGRAMS = ['amazon-ssm-agent', 'ssm-agent-worker', 'ssm-document-worker', 'ssm-session-worker']
let directory = ''
let count = 0
beforeEach(() => {
  directory = join(root, String(count++))
  mkdirSync(directory)
  for (const name of PROGRAMS) install(name)
})

/** The first bytes of a program for `machine`, an `e_machine`. */
const elf = (machine: number, order = 1) => {
  const head = Buffer.alloc(20)
  head.write('\x7fELF', 'latin1')
  head[5] = order
  if (order === 2) head.writeUInt16BE(machine, 18)
  else head.writeUInt16LE(machine, 18)
  return head
}

const install = (name: string) => writeFileSync(join(directory, name), elf(62), { mode: 0o755 })

test('required and optional programs are found', async () => {
  expect(await findRealAgent(directory, 'x64')).toEqual(PROGRAMS)
  install('ssm-cli')
  expect(await findRealAgent(directory, 'x64')).toEqual([...PROGRAMS, 'ssm-cli'])
})

test('missing programs are named', async () => {
  rmSync(join(directory, 'ssm-document-worker'))
  rmSync(join(directory, 'ssm-agent-worker'))
  await expect(findRealAgent(directory, 'x64')).rejects.toThrow(
    `${directory} does not contain ssm-agent-worker, ssm-document-worker`,
  )
})

test('invalid programs, and those of another architecture, are named with a hint', async () => {
  await expect(findRealAgent(directory, 'arm64')).rejects.toMatchObject({
    message: `${directory}/amazon-ssm-agent is for x64, and this machine is arm64`,
    hint: expect.stringContaining('for this architecture'),
  })
  writeFileSync(join(directory, 'ssm-session-worker'), 'version https://git-lfs…')
  chmodSync(join(directory, 'ssm-session-worker'), 0o755)
  await expect(findRealAgent(directory, 'x64')).rejects.toThrow('ssm-session-worker is not a Linux program')
})

test('no such directory', async () => {
  await expect(findRealAgent('/nowhere', 'x64')).rejects.toThrow(
    "cannot read the SSM agent's directory /nowhere",
  )
})

test.each([
  ['x64', elf(62), undefined],
  ['arm64', elf(183), undefined],
  ['x64', elf(183), 'is for arm64, and this machine is x64'],
  ['x64', elf(21, 2), 'is for machine 21, and this machine is x64'],
  ['x64', Buffer.from('#!/bin/sh\n'), undefined],
  ['x64', Buffer.from(''), 'is not a Linux program'],
  ['x64', elf(62).subarray(0, 10), 'is not a Linux program'],
])('on %s %j: %s', (arch, head, fault) => {
  expect(faultOf(head, arch)).toBe(fault)
})
