import fs from 'node:fs'
import { createRequire } from 'node:module'
import * as os from 'node:os'
import { join } from 'node:path'
import { execFile, spawn } from './children.ts'
import { current, suspended } from './current.ts'
import { fakeProc } from './fake-proc.ts'
import { simulatedProcess } from './globals.ts'
import { request } from './request.ts'

const real = createRequire(join(process.cwd(), 'package.json'))

// The first undici that loads sets the dispatcher of every fetch in this process. It must be Node's own, not the program's without sockets.
real('node:vm').runInThisContext('new Headers()')

const proc = fakeProc((pid) => pid === simulatedProcess.pid || suspended.has(pid))

/** The only programs are those that children.ts imitates. */
const withPrograms =
  (real) =>
  (path, ...options) =>
    real(/^\/simulated\/(true|false)$/.test(path) ? process.execPath : path, ...options)

/** A new RSA key takes longer than most commands. */
const keyPairs = new Map<string, unknown>()
function generateKeyPairSync(...args) {
  const kind = JSON.stringify(args)
  if (!keyPairs.has(kind)) keyPairs.set(kind, real('node:crypto').generateKeyPairSync(...args))
  return keyPairs.get(kind)
}

/** Done at once, so that the order of calls does not depend on the disk. */
const promises = Object.fromEntries(
  Object.entries(fs.promises).map(([name, work]) => [
    name,
    name !== 'open' && `${name}Sync` in fs
      ? async (path, ...rest) => (typeof path === 'string' ? fs[`${name}Sync`] : work)(path, ...rest)
      : work,
  ]),
)

const directory = () => current.running?.directory ?? os.tmpdir()

const refuse = () => {
  throw new Error('a simulated process has no sockets')
}

const REPLACED = {
  http: { request, get: refuse },
  https: { request, get: refuse },
  net: { connect: refuse, createConnection: refuse, createServer: refuse },
  tls: { connect: refuse },
  child_process: { spawn, execFile },
  crypto: { generateKeyPairSync },
  fs: { ...proc, promises, accessSync: withPrograms(fs.accessSync), statSync: withPrograms(fs.statSync) },
  'fs/promises': promises,
  os: {
    tmpdir: directory,
    homedir: directory,
    hostname: () => 'laptop',
    userInfo: () => ({ username: 'me' }),
  },
  module: { createRequire: () => requireBuiltIn },
}

const modules = new Map<string, unknown>([['process', simulatedProcess]])

/** Node's modules, as a simulated process has them. */
export function requireBuiltIn(specifier: string): unknown {
  const name = specifier.replace(/^node:/, '')
  if (!modules.has(name)) {
    const module = real(`node:${name}`)
    modules.set(name, name in REPLACED ? { ...module, ...REPLACED[name] } : module)
  }
  return modules.get(name)
}
