import { FatalError } from '../log.ts'

type Command = (arguments_: readonly string[]) => Promise<void>

/** Commands that query a running server and exit. Loaded on demand, because the service doesn't need them. */
const commands: Readonly<Record<string, () => Promise<Command>>> = {
  'etcd-snapshot': async () => (await import('./etcd-snapshot.ts')).runEtcdSnapshot,
  certificate: async () => (await import('./certificate.ts')).runCertificate,
  'secrets-encrypt': async () => (await import('./secrets-encrypt.ts')).runSecretsEncrypt,
  containerd: async () => (await import('../containerd/run-containerd.ts')).runContainerd,
  token: async () => (await import('./token.ts')).runToken,
}

/** @throws FatalError for an unknown command */
export async function runCommand(name: string, arguments_: readonly string[]): Promise<void> {
  const load = commands[name]
  if (!load) throw new FatalError(`the local cloud's rke2 does not support the command "${name}"`)
  const run = await load()
  await run(arguments_)
}
