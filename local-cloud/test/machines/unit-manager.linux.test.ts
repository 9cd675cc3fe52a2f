import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { userDataUnit } from '../../src/machines/system-units.ts'
import { createJournal } from '../../src/machines/units/journal.ts'
import type { UnitFiles } from '../../src/machines/units/unit-files.ts'
import { createUnitManager } from '../../src/machines/units/unit-manager.ts'

const home = mkdtempSync(join(tmpdir(), 'units-'))
afterAll(() => rmSync(home, { recursive: true }))

/** A manager of these units, whose commands run on this machine. */
const managerOf = (units: Readonly<Record<string, string>>, events: string[] = []) =>
  createUnitManager(
    {
      find: async (name) => (units[name] ? { path: name, text: units[name] } : undefined),
      enabled: async () => Object.keys(units),
    } as UnitFiles,
    {
      notifySocket: async () => '',
      findProcess: () => undefined,
      launch: ({ argv: [program = '', ...args] }) => {
        events.push(`${args} starts`)
        const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] })
        return child.on('exit', () => events.push(`${args} ends`))
      },
      readFile: async () => undefined,
      journal: createJournal(Date.now),
      speed: 1,
      console: () => {},
    },
  )

const oneshot = (name: string, unit = '') => `[Unit]
${unit}
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/bin/sh -c "echo ${name} >>${home}/stopped"
`

test('at shutdown ExecStop= of units that have ended runs too, in the order of Before=', async () => {
  const manager = managerOf({
    'first.service': oneshot('first', 'Before=second.service absent.service'),
    'second.service': oneshot('second'),
  })
  for (const name of ['first', 'second']) expect(await (await manager.load(name))?.service.start()).toBe(true)
  expect(existsSync(join(home, 'stopped'))).toBe(false)
  await manager.stopAll()
  expect(readFileSync(join(home, 'stopped'), 'utf8')).toBe('second\nfirst\n')
})

test('at a boot, user data runs after the other units have started', async () => {
  const events: string[] = []
  const manager = managerOf(
    {
      'cloud-final.service': userDataUnit.replace(/ExecStart=.*/, 'ExecStart=/bin/true user-data'),
      'agent.service': '[Service]\nType=oneshot\nExecStart=/bin/true agent',
    },
    events,
  )
  await manager.startEnabled()
  const state = () => manager.loaded()[0]?.service.state().active
  while (state() !== 'active' && state() !== 'failed') await new Promise((resolve) => setTimeout(resolve, 20))
  expect(events).toEqual(['agent starts', 'agent ends', 'user-data starts', 'user-data ends'])
})
