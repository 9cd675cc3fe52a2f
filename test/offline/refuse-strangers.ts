import dns from 'node:dns'
import fs from 'node:fs'
import net from 'node:net'
import { afterAll, afterEach, expect } from '@jest/globals'

// Tests must not connect to other machines: they would depend on the network, and put load on other people's servers. Attempts of the
// test's own process fail here, since http, fetch and the AWS SDK all use these functions. Child processes are in the network
// namespace of node-offline.sh, where the kernel rejects and counts them.

/** The attempts since the last check, with the test that was running. */
const attempts = new Set<string>()

const own = new net.BlockList()
// Not all of 127.0.0.0/8, so that this file can be tested without another machine's address.
own.addSubnet('127.0.0.0', 16)
own.addAddress('0.0.0.0')
own.addAddress('::1', 'ipv6')
own.addAddress('::', 'ipv6')

function isOwn(host: string): boolean {
  const family = net.isIP(host)
  return family === 0 ? host === 'localhost' : own.check(host, family === 6 ? 'ipv6' : 'ipv4')
}

/** Records the attempt, and returns the error of a machine without a network. */
function refusal(host: string): Error {
  attempts.add(`${host}, in: ${expect.getState().currentTestName ?? 'the set-up'}`)
  return Object.assign(new Error(`a test may not reach ${host}`), { code: 'ENETUNREACH' })
}

/** Node's modules are shared by all test files, so the original functions are kept with their replacements. */
const REAL = Symbol.for('rke2-action.real')
function replace(holder, name: string, make: (real) => (...args) => unknown): void {
  const real = holder[name][REAL] ?? holder[name]
  holder[name] = Object.assign(make(real), { [REAL]: real })
}

/** The arguments of net.connect: options, a port with an optional host, or a path. Node itself passes them as one array. */
function hostOf([first, second]: readonly unknown[]): string {
  if (Array.isArray(first)) return hostOf(first)
  if (typeof first === 'object' && first !== null && 'host' in first) return String(first.host || 'localhost')
  return typeof second === 'string' ? second : 'localhost'
}

replace(
  net.Socket.prototype,
  'connect',
  (real) =>
    function connect(this: net.Socket, ...args) {
      const host = hostOf(args)
      return isOwn(host) ? real.apply(this, args) : this.destroy(refusal(host))
    },
)
replace(dns, 'lookup', (real) => (host: string, ...rest) => {
  if (isOwn(host)) real(host, ...rest)
  else process.nextTick(rest.at(-1), refusal(host))
})
replace(dns.promises, 'lookup', (real) => async (host: string, ...rest) => {
  if (isOwn(host)) return real(host, ...rest)
  throw refusal(host)
})

// The real function, before only-node.ts hides /proc.
const { readFileSync } = fs

/** How often the kernel found no route to an address, for all processes in this network namespace; see proc_pid_net(5). */
function unreachable(): number {
  const [names = [], values = []] = readFileSync('/proc/self/net/snmp', 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('Ip:'))
    .map((line) => line.split(' '))
  const [, six] = /^Ip6OutNoRoutes\s+(\d+)/m.exec(readFileSync('/proc/self/net/snmp6', 'utf8')) ?? []
  return Number(values[names.indexOf('OutNoRoutes')]) + Number(six ?? 0)
}

const countsProcesses = process.env['OFFLINE_NODE'] !== undefined && !process.env['OFFLINE_WITH_TOOLS']
let counted = countsProcesses ? unreachable() : 0

function failOnAttempts(): void {
  const tried = [...attempts]
  attempts.clear()
  const before = counted
  if (countsProcesses) counted = unreachable()
  if (counted > before) tried.push('an address that a child process of this test tried to reach')
  if (tried.length) throw new Error(`A test tried to reach another machine:\n  ${tried.join('\n  ')}`)
}

afterEach(failOnAttempts)
afterAll(failOnAttempts)
