import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals'
import { bootGuest, CLONE, CLOUD, eventually, type Guest, INTERNET, RELEASE, type User } from './guest.ts'
import { allowUserNamespaces, bootMachine, hostState, launchCloud, PROMPT, typePassword } from './programs.ts'

// Each kind of user starts the local cloud, or learns at once why not.

let guest: Guest
let before: string

function useNewGuest() {
  beforeAll(async () => {
    guest = await bootGuest()
  })
  afterAll(() => guest.stop())
}

afterEach(() => guest.attempt('root', "pkill -f 'index.js [s]tart'; rm -rf /run/sudo/ts/*"))

const CTRL_C = '\u0003'
const inTerminal = { terminal: true }
const npmStart = (options: string) => `cd ${CLONE} && npm start --silent -- ${options}`
const count = (text: string, part: string) => text.split(part).length - 1

describe('a missing package', () => {
  useNewGuest()

  test('without a terminal, the error has the command that installs it, and that command works', async () => {
    const { code, output } = await guest.attempt('laptop', npmStart('--servers 1'))
    expect(code).not.toBe(0)
    expect(output).not.toContain('downloading')
    const [command] = /sudo apt-get install .*nftables/.exec(output) ?? ['none']
    await guest.run('runner', `sudo apt-get update -qq && ${command}`)
  })
})

describe('with all packages', () => {
  useNewGuest()
  beforeAll(async () => {
    await guest.run('root', 'apt-get update -qq && apt-get install -qqy nftables')
    before = await hostState(guest)
  })

  /** Boots a machine, and stops the cloud with Ctrl-C. @returns what the terminal showed, and whose processes the machine's are */
  async function useCloud(user: User, { asks = false, flags = '' } = {}) {
    const cloud = launchCloud(guest, user, flags, inTerminal)
    if (asks) await typePassword(cloud)
    const { onMachine } = await bootMachine(guest, cloud)
    const owner = await guest.run('root', `ps -o user= -p "$(pgrep -nf 'index.js [r]un-cloud')"`)
    expect(await onMachine('id -un')).toBe('root')
    // As after some hours.
    await guest.run('root', 'rm -rf /run/sudo/ts/*')
    cloud.type(CTRL_C)
    const { code, output } = await cloud.ended
    expect(code).toBe(0)
    expect(await hostState(guest)).toBe(before)
    return { owner, prompts: count(output, '[sudo] password'), output }
  }

  describe('and user namespaces', () => {
    beforeAll(() => allowUserNamespaces(guest, true))

    test.each([
      ['runner', 'root'],
      ['laptop', 'laptop'],
      ['guest', 'guest'],
    ] as const)('%s is not asked, and the machines run as %s', async (user, owner) => {
      expect(await useCloud(user)).toMatchObject({ owner, prompts: 0 })
    })

    test('a ticket from sudo -v changes nothing', async () => {
      const cloud = guest.start('laptop', `sudo -v && exec ${CLOUD} start`, inTerminal)
      await typePassword(cloud)
      await bootMachine(guest, cloud)
      cloud.type(CTRL_C)
      expect(await cloud.ended).toMatchObject({ code: 0 })
    })

    test('a real RKE2 asks once, says why, and cleans up after the ticket has expired', async () => {
      const flags = `--rke2 ${RELEASE} --servers 1 --internet`
      const { output, ...used } = await useCloud('laptop', { asks: true, flags })
      expect(used).toEqual({ owner: 'root', prompts: 1 })
      expect(output).toMatch(/^The local cloud needs root to\n.*cgroups.*\n.*firewall rules.*\n\[sudo\]/)
    })

    test('without a terminal, the error comes before any download, once, with the whole command', async () => {
      const requests = guest.requests()
      const options = `--keep --rke2 v1.35 --channel-url ${INTERNET}/channels --artifact-url ${INTERNET}/rke2`
      const { code, output } = await guest.attempt('laptop', npmStart(options))
      expect(code).not.toBe(0)
      expect(count(output, 'there is no terminal')).toBe(1)
      expect(output).toContain(`\n  sudo env "PATH=$PATH" npm start -- ${options}`)
      expect(guest.requests()).toBe(requests)
    })
  })

  describe('and restricted user namespaces', () => {
    beforeAll(() => allowUserNamespaces(guest, false))

    test('runner is not asked', async () => {
      expect(await useCloud('runner')).toMatchObject({ owner: 'root', prompts: 0 })
    })

    test('laptop is asked once', async () => {
      const { output, ...used } = await useCloud('laptop', { asks: true })
      expect(used).toEqual({ owner: 'root', prompts: 1 })
      expect(output).toContain('because this system restricts user namespaces')
    })

    test('guest learns that sudo refuses', async () => {
      await guest.run('root', 'echo guest:guest | chpasswd')
      const program = guest.start('guest', npmStart('--servers 1'), inTerminal)
      await typePassword(program, 'guest')
      const { code, output } = await program.ended
      expect(code).not.toBe(0)
      expect(output).toMatch(/did not get root: guest is not in the sudoers file/)
    })

    test('Ctrl-C at the prompt cancels the run', async () => {
      const program = guest.start('laptop', `node ${CLONE}/dist/cli/index.js local`, inTerminal)
      await program.waitFor(PROMPT)
      program.type(CTRL_C)
      const { code, output } = await program.ended
      expect({ code, output }).toEqual({ code: 130, output: expect.not.stringContaining('failed') })
      expect(await hostState(guest)).toBe(before)
    })

    test('a job in the background uses the ticket, and a closed terminal ends it', async () => {
      const shell = guest.start('laptop', 'bash --norc', inTerminal)
      shell.type(`${CLOUD} start &\n`)
      await shell.waitFor(/Run sudo -v first/)
      // At its prompt, bash may read the end of the terminal before it gets SIGHUP. It then exits, and tells its jobs nothing.
      shell.type(`sudo -v && { ${CLOUD} start & wait; }\n`)
      await typePassword(shell)
      await bootMachine(guest, shell)
      shell.hangUp()
      await eventually('the cleanup', async () => (await hostState(guest)) === before)
      expect(count(shell.output(), '[sudo] password')).toBe(1)
    })

    test('Ctrl-C while a cluster is being created deletes it, after the ticket has expired', async () => {
      const program = guest.start('laptop', npmStart('--keep --servers 1 --agents 0 --plain'), inTerminal)
      await typePassword(program)
      await program.waitFor(/provision-nodes/)
      await guest.run('root', 'rm -rf /run/sudo/ts/*')
      program.type(CTRL_C)
      const { output } = await program.ended
      expect(output).toContain('The local cloud left no processes')
      expect(count(output, '[sudo] password')).toBe(1)
      expect(await hostState(guest)).toBe(before)
    })
  })
})
