import { describe, expect, test } from '@jest/globals'
import { describeError } from '../../../../src/runtime/errors.ts'
import { accessAs, chooseNamespaceAccess } from '../../../src/host/launcher/namespace-access.ts'
import { requestRights } from '../../../src/host/launcher/prepare-host.ts'
import { asRootHint, shellWords } from '../../../src/host/launcher/root-hint.ts'
import { parseTerminal } from '../../../src/host/tools/terminal.ts'

/** A machine whose sudo behaves as the stage `vm` shows: a ticket counts only in the terminal. */
function hostWith({ sudo = 'password', userNamespaces = true, terminal = 'foreground', ticket = false }) {
  const terminalLines: string[] = []
  const host = {
    isRoot: false,
    hasSudo: sudo !== 'missing',
    terminal,
    announce: (text) => terminalLines.push(text),
    attempt(prefix, { detached } = { detached: false }) {
      if (prefix[0] !== 'sudo') return userNamespaces ? undefined : 'unshare: write failed /proc/self/uid_map'
      if (sudo === 'no password' || (ticket && !detached)) return undefined
      if (prefix[1] === '-n') return 'sudo: a password is required'
      terminalLines.push('[sudo] password:')
      ticket = sudo === 'password'
      return ticket ? undefined : 'guest is not in the sudoers file.'
    },
  }
  return { host, terminalLines }
}

const SIMULATED = { rke2: 'simulated', hasUplink: false, packages: undefined }
const REAL = { rke2: 'real', hasUplink: true, packages: undefined }
const packages = { names: ['nftables'], manager: 'apt-get' }

function request(needs, machine) {
  const { host, terminalLines } = hostWith(machine)
  try {
    const access = chooseNamespaceAccess(requestRights(needs, 'THE HINT', host).options, host)
    return { root: access.root, terminalLines }
  } catch (error) {
    return { error: describeError(error), terminalLines }
  }
}

describe('nobody is asked', () => {
  test.each([true, false])('whose sudo needs no password (user namespaces: %s)', (userNamespaces) => {
    expect(request({ ...REAL, packages }, { sudo: 'no password', userNamespaces })).toEqual({
      root: { prefix: ['sudo', '-n'], needsTerminal: false },
      terminalLines: [],
    })
  })

  test.each([{}, { ticket: true }, { sudo: 'refuses' }, { sudo: 'missing' }, { terminal: 'none' }])(
    'where a user namespace will do: %j',
    (machine) => expect(request(SIMULATED, machine)).toEqual({ root: undefined, terminalLines: [] }),
  )
})

describe('in a terminal', () => {
  test('all reasons come before the one prompt', () => {
    const { root, terminalLines } = request({ ...REAL, packages }, {})
    expect(root).toEqual({ prefix: ['sudo'], needsTerminal: true })
    expect(terminalLines).toEqual([
      expect.stringMatching(
        /^The local cloud needs root to\n.*install nftables.*\n.*cgroups.*\n.*firewall.*$/,
      ),
      '[sudo] password:',
    ])
  })

  test('root that was asked for a package does not run the machines', () => {
    expect(request({ ...SIMULATED, packages }, {})).toEqual({
      root: undefined,
      terminalLines: [expect.not.stringContaining('namespaces'), '[sudo] password:'],
    })
  })

  test('a ticket is used where user namespaces are restricted', () => {
    expect(request(SIMULATED, { userNamespaces: false, ticket: true })).toEqual({
      root: { prefix: ['sudo'], needsTerminal: true },
      terminalLines: [expect.stringContaining('restricts user namespaces')],
    })
  })

  test('a refusal is reported in sudo’s words', () => {
    expect(request(REAL, { sudo: 'refuses' }).error).toMatch(/not in the sudoers file.\n→ THE HINT/)
  })

  test('a job in the background never prompts', () => {
    expect(request(REAL, { terminal: 'background', ticket: true }).root?.needsTerminal).toBe(true)
    expect(request(REAL, { terminal: 'background' })).toEqual({
      error: expect.stringContaining('Run sudo -v first'),
      terminalLines: [],
    })
  })
})

describe('the error', () => {
  test.each([
    [{ terminal: 'none' }, 'there is no terminal'],
    [{ sudo: 'missing' }, 'sudo is not installed'],
  ])('of %j has all reasons, the cause and the hint', (machine, cause) => {
    const { error } = request({ ...SIMULATED, packages }, { ...machine, userNamespaces: false })
    expect(error).toMatch(new RegExp(`install nftables.*\n.*namespaces\n.*${cause}.\n→ THE HINT`))
  })

  test('for packages alone has the command that installs them', () => {
    expect(request({ ...SIMULATED, packages }, { terminal: 'none' }).error).toMatch(
      /\n {2}sudo apt-get install -y --no-install-recommends nftables$/,
    )
  })

  test('in a container names each attempt', () => {
    const host = { ...hostWith({}).host, attempt: () => 'Operation not permitted' }
    const options = [accessAs({ prefix: [], needsTerminal: false }), accessAs(undefined)]
    expect(() => chooseNamespaceAccess(options, host)).toThrow(
      /as root: Operation not permitted\n {2}in a user namespace: Operation not permitted/,
    )
  })
})

test('the command in the hint keeps each argument one word', () => {
  expect(asRootHint(`npm start -- ${shellWords(['--rke2', 'v1.35.4+rke2r1', "it's $HOME", ''])}`)).toContain(
    `sudo env "PATH=$PATH" npm start -- --rke2 v1.35.4+rke2r1 'it'\\''s $HOME' ''`,
  )
})

test.each([
  ['7 (a) b) S 1 7 7 0 -1 4194304', 'none'],
  ['7 (node) S 1 7 5 34816 7 4194304', 'foreground'],
  ['7 (node) S 1 7 5 34816 5 4194304', 'background'],
])('the process %s has the terminal %s', (stat, terminal) => expect(parseTerminal(stat)).toBe(terminal))
