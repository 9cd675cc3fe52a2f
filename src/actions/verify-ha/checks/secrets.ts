import { formatNames, groupedEvidence, groupLines, type Remark } from '../../../runtime/name-ranges.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import type { ServerProbe } from './probes/server-script.ts'
import { type Check, fail, noAnswer, pass, type Verdict, warn } from './verdict/check.ts'

export const secrets: Check = {
  name: 'secrets',
  concerns: ['kube-apiserver'],
  claim: 'Secrets are encrypted in etcd, and every server has the same keys.',
  settles: true,
  onHosts: true,
  worksIsolated: true,
  run: async (facts) => evaluateSecrets(await facts.servers('apiserver'), facts.context.isForeign),
}

// When RKE2 starts, it fetches the newest keys from etcd.
const RESTART = 'restart RKE2 on the servers, one at a time: systemctl restart rke2-server'

/** @param isForeign whether another tool has created the cluster. Ours always begin with encryption, so their users rely on it */
export function evaluateSecrets(servers: readonly NodeAnswer<ServerProbe>[], isForeign = false): Verdict {
  const found = answers(servers).map(({ node: { name }, answer }) => ({ name, ...answer.encryption }))
  const evidence = groupedEvidence(found.map((one) => ({ name: one.name, what: describe(one) })))
  const namesOf = (some: readonly Encryption[]) => formatNames(some.map(({ name }) => name))
  const broken = found.filter(({ error }) => error)
  if (broken.length)
    return fail(
      'keys-unreadable',
      groupLines(broken.map(toRemark)).join('; '),
      'On that server, move the file out of /var/lib/rancher/rke2/server/cred if it exists, and run systemctl restart rke2-server to recreate it.',
      { evidence },
    )
  const writer = found.find((server) => found.some((reader) => !canRead(reader, server)))
  const lackingKey = writer ? found.filter((reader) => !canRead(reader, writer)) : []
  if (writer)
    return fail(
      'key-missing',
      `${namesOf(lackingKey)} can’t read Secrets that ${writer.name} writes, because a key is missing`,
      `The keys were rotated on only some servers, so ${RESTART}. Then compare the keys with rke2 secrets-encrypt status.`,
      { evidence },
    )
  const incomplete = noAnswer(servers)
  if (incomplete) return incomplete
  const off = found.filter(({ enabled }) => !enabled)
  if (off.length)
    return (isForeign ? warn : fail)(
      'secrets-unencrypted',
      `${namesOf(off)}: Secrets are not encrypted, so anyone with a snapshot can read them`,
      `Run rke2 secrets-encrypt enable on one server, then ${RESTART}. More: docs.rke2.io/security/secrets_encryption.`,
      { evidence },
    )
  if (new Set(found.map(({ keys }) => keys.join())).size > 1)
    return warn('keys-differ', 'servers have different keys', `After a key rotation, ${RESTART}.`, {
      evidence,
    })
  const stage = found.map((one) => one.stage).find((one) => !FINISHED.includes(one))
  if (stage)
    return warn(
      'rotation-unfinished',
      `a key rotation stopped at stage ${stage}`,
      'Finish the rotation as described in docs.rke2.io/security/secrets_encryption. rke2 secrets-encrypt status shows the stage.',
      { evidence },
    )
  return pass('Secrets are encrypted, with the same keys on every server', { evidence })
}

type Encryption = ServerProbe['encryption'] & { readonly name: string }

const FINISHED = ['start', 'reencrypt_finished']

const canRead = (reader: Encryption, { enabled, keys: [active = ''] }: Encryption) =>
  !enabled || reader.keys.includes(active)

const toRemark = ({ name, error }: Encryption): Remark => ({ name, what: error })

const describe = ({ enabled, keys, stage, error }: Encryption) =>
  error || `${enabled ? 'encrypted' : 'not encrypted'}, keys: ${keys.join(', ')}, stage ${stage}`
