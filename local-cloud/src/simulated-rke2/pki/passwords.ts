import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { FatalError } from '../log.ts'
import { writeSecret } from './server-pki.ts'

const FILE = 'cred/passwd'
// RKE2 reads this from etcd before it starts. Here a file has it.
const IN_DATASTORE = 'cred/passwd-in-datastore'

/** Writes cred/passwd from the configuration, as every start does (k3s-io/k3s, pkg/daemons/control/deps/deps.go, genUsers). */
export async function writePasswords(
  server: string,
  secrets: { server: string; agent: string },
): Promise<void> {
  const file = join(server, FILE)
  const text = `${secrets.agent},node,node,rke2:agent\n${secrets.server},server,server,rke2:server\n`
  // A joining or restored server has just received the file.
  if (!existsSync(join(server, IN_DATASTORE)))
    await writeSecret(join(server, IN_DATASTORE), existsSync(file) ? readFileSync(file, 'utf8') : text)
  await writeSecret(file, text)
}

/** @throws FatalError if an earlier start has changed cred/passwd (pkg/cluster/bootstrap.go, ReconcileBootstrapData) */
export function checkPasswords(server: string): void {
  const [file = '', stored = ''] = [FILE, IN_DATASTORE].map((name) => join(server, name))
  if (existsSync(file) && existsSync(stored) && !readFileSync(file).equals(readFileSync(stored)))
    throw new FatalError(
      `${file} newer than datastore and could cause a cluster outage. Remove the file(s) from disk and restart to be recreated from datastore.`,
    )
}
