import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import main from './scripts/skip-waits/__main__.py'
import busyLoop from './scripts/skip-waits/busy_loop.py'
import connections from './scripts/skip-waits/connections.py'
import firstRequest from './scripts/skip-waits/first_request.py'
import sandboxes from './scripts/skip-waits/sandboxes.py'
import server from './scripts/skip-waits/server.py'
import vote from './scripts/skip-waits/vote.py'
import waiting from './scripts/skip-waits/waiting.py'

const MODULES = {
  __main__: main,
  busy_loop: busyLoop,
  connections,
  first_request: firstRequest,
  sandboxes,
  server,
  vote,
  waiting,
}

/** Writes the program that runs beside each start of RKE2. Python runs it by its directory. */
export async function installSkipWaits(directory: string): Promise<void> {
  await mkdir(directory, { recursive: true })
  for (const [name, text] of Object.entries(MODULES)) await writeFile(join(directory, `${name}.py`), text)
}

const PROGRAM = '/opt/local-cloud/skip-waits'

/** Makes RKE2's units run that program. @param etc the upper layer of a machine's /etc */
export async function enableSkipWaits(etc: string): Promise<void> {
  for (const role of ['server', 'agent']) {
    const dropIns = join(etc, `systemd/system/rke2-${role}.service.d`)
    await mkdir(dropIns, { recursive: true })
    await writeFile(
      join(dropIns, '80-skip-waits.conf'),
      `[Service]
ExecStartPre=-/usr/bin/python3 -IS ${PROGRAM} ${role}
ExecStopPost=-/usr/bin/pkill -f ${PROGRAM}
`,
    )
  }
}
