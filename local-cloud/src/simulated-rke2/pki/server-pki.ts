import { createHash, randomBytes, X509Certificate } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Authority, Leaf } from './certificate-plan.ts'
import { authorities, RENEW_DAYS } from './certificate-plan.ts'
import { authorityScript, leafScript, runScripts } from './openssl.ts'

const directories = [
  'tls/etcd',
  'tls/kube-controller-manager',
  'tls/kube-scheduler',
  'cred',
  'etc',
  'db',
  'logs',
]

export async function makeServerDirectories(server: string): Promise<void> {
  for (const directory of directories) await mkdir(join(server, directory), { recursive: true, mode: 0o700 })
}

/** Creates the cluster's secrets on the first server: CAs, the service account key, and the encryption and IPsec keys for joining servers. */
export async function createAuthorities(server: string): Promise<void> {
  const createdAt = Math.floor(Date.now() / 1000)
  const tls = join(server, 'tls')
  await runScripts(tls, [
    ...(Object.keys(authorities) as Authority[]).map((authority) => authorityScript(authority, createdAt)),
    'openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out service.key 2>/dev/null\n',
    'cp service.key service.current.key\n',
  ])
  const key = randomBytes(32).toString('base64')
  const encryption = {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'EncryptionConfiguration',
    resources: [
      {
        resources: ['secrets'],
        providers: [{ aescbc: { keys: [{ name: 'aescbckey', secret: key }] } }, { identity: {} }],
      },
    ],
  }
  await writeSecret(join(server, 'cred/encryption-config.json'), JSON.stringify(encryption))
  await writeSecret(join(server, 'cred/ipsec.psk'), randomBytes(48).toString('hex'))
}

/**
 * `start-<sha256>` in a file, if there is none: the stage of a key rotation and a hash, by which servers check that they all use the same
 * encryption keys.
 */
export async function writeEncryptionState(server: string): Promise<void> {
  const file = join(server, 'cred/encryption-state.json')
  if (existsSync(file)) return
  const config = await readFile(join(server, 'cred/encryption-config.json'))
  await writeSecret(file, `start-${createHash('sha256').update(config).digest('hex')}`)
}

/**
 * Creates missing certificates, and copies of the CA certificates without their chain, which joining servers don't receive. As in RKE2, one
 * that lacks a name of `tls-san` or ends soon is replaced (createClientCertKey in k3s's pkg/daemons/control/deps).
 */
export async function createLeaves(server: string, leaves: readonly Leaf[]): Promise<void> {
  const tls = join(server, 'tls')
  const missing = leaves.filter(({ path, sans }) => !isUsable(join(tls, `${path}.crt`), sans))
  await runScripts(tls, [
    ...missing.map((leaf) => leafScript(leaf)),
    'for ca in client-ca server-ca; do install -m 644 $ca.crt $ca.nochain.crt; done\n',
  ])
}

/** @param sans as openssl takes them: `DNS:localhost`, `IP:127.0.0.1` */
function isUsable(file: string, sans: readonly string[] = []): boolean {
  if (!existsSync(file)) return false
  const certificate = new X509Certificate(readFileSync(file))
  if (Date.parse(certificate.validTo) - Date.now() < RENEW_DAYS * 86_400_000) return false
  return sans.every((san) =>
    san.startsWith('IP:') ? certificate.checkIP(san.slice(3)) : certificate.checkHost(san.slice(4)),
  )
}

/** Creates a key and certificate for a kubelet or a pod, without keeping a copy. */
export async function issue(server: string, leaf: Leaf): Promise<{ certificate: string; key: string }> {
  const directory = await mkdtemp('/tmp/rke2-issue-')
  try {
    await runScripts(directory, [leafScript(leaf, join(server, 'tls'))])
    const read = (ending: string) => readFile(join(directory, `${leaf.path}.${ending}`), 'utf8')
    return { certificate: await read('crt'), key: await read('key') }
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

/** server/token in full, 0600, and its other names. A separate token for agents has a file of its own. */
export async function writeTokenFiles(server: string, token: string, agentToken?: string): Promise<void> {
  const file = join(server, 'token')
  if (agentToken) {
    await rm(join(server, 'agent-token'), { force: true })
    await writeSecret(join(server, 'agent-token'), `${agentToken}\n`)
  }
  await writeSecret(file, `${token}\n`)
  for (const link of ['node-token', 'agent-token'])
    if (!existsSync(join(server, link))) await symlink(file, join(server, link))
}

export async function writeSecret(file: string, text: string): Promise<void> {
  await writeFile(file, text, { mode: 0o600 })
  await chmod(file, 0o600)
}

/** Copies the CA certificates that every node needs. */
export async function copyAuthorities(server: string, agent: string): Promise<void> {
  await mkdir(agent, { recursive: true, mode: 0o700 })
  for (const name of ['client-ca.crt', 'server-ca.crt'])
    await writeSecret(join(agent, name), await readFile(join(server, 'tls', name), 'utf8'))
}
