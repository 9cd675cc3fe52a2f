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

/** Writes the program that runs beside each start of a preinstalled RKE2. Python runs it by its directory. */
export async function installSkipWaits(directory: string): Promise<void> {
  await mkdir(directory, { recursive: true })
  for (const [name, text] of Object.entries(MODULES)) await writeFile(join(directory, `${name}.py`), text)
}
