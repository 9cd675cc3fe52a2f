import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { log } from '../log.ts'
import { paths } from '../paths.ts'
import program from './gateway-front.py'

/** Serves port 2382 for the etcd with this pid. The process outlives RKE2, and ends with that etcd. */
export function startGatewayFront(etcdPid: number): void {
  const file = join(paths.containerd, 'gateway-front.py')
  mkdirSync(paths.containerd, { recursive: true })
  writeFileSync(file, program)
  const python = existsSync('/usr/bin/python3') ? '/usr/bin/python3' : 'python3'
  spawn(python, ['-IS', file, String(etcdPid), paths.etcdTls], { detached: true, stdio: 'ignore', cwd: '/' })
    .once('error', (error) => log.error(`Failed to serve etcd's gateway: ${error.message}`))
    .unref()
}
