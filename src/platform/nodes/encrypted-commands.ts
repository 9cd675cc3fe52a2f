import { attempt } from '../../runtime/attempt.ts'
import { required } from '../../runtime/required.ts'
import { compressPython } from './define-script.ts'
import { agreeOnKeys, decryptReply, encryptScript, generateRunKey, type SharedKeys } from './encryption.ts'
import type { NodeAddress } from './node-runner.ts'
import { assertFits, type ScriptSource, scriptText } from './script.ts'
import program from './scripts/shared/run-encrypted.py'

/** A line for Run Command, and how to read what a node prints for it. */
export interface NodeCommand {
  readonly line: string
  read(node: NodeAddress, output: string): string
}

const NODE_KEY = /^\{"nodeKey":"([\w+/=]+)"\}/
const REPLY = /^encrypted:([\w+/=]*)\n?/m

const FIND_PYTHON =
  'python=$(PATH=$PATH:/usr/local/bin:/usr/bin command -v python3) || { echo "nodes need Python 3.6 or later, but python3 is not installed"; exit 1; }'

/** The line for the agent's shell. Without arguments, the node prints its public key. */
export const encryptedLine = (...parts: readonly Buffer[]): string =>
  [
    `${FIND_PYTHON}\nexec "$python" -ISc "${compressPython(program)}"`,
    ...parts.map((part) => part.toString('base64')),
  ].join(' ')

export type Keyring = ReturnType<typeof createKeyring>

/** A run's own key, and those that it shares with nodes. None of them is ever stored or sent. */
export function createKeyring() {
  const own = generateRunKey()
  const shared = new Map<string, SharedKeys>()
  return {
    has: ({ instanceId }: NodeAddress): boolean => shared.has(instanceId),

    /** Notes the node's public key, if that is what it has printed. It has then run nothing. @returns whether it has */
    learn({ instanceId }: NodeAddress, output: string): boolean {
      const [, printed] = NODE_KEY.exec(output) ?? []
      const keys = printed && attempt(() => agreeOnKeys(own, Buffer.from(printed, 'base64')))
      if (keys) shared.set(instanceId, keys)
      return Boolean(keys)
    },

    /** A command that only these nodes can read, and whose output only this run can read. Their keys must be known. */
    encrypt(script: ScriptSource, nodes: readonly NodeAddress[]): NodeCommand {
      // A node may get a new key while this command runs.
      const recipients = new Map(
        nodes.map(({ instanceId }) => [
          instanceId,
          required(shared.get(instanceId), `the key of ${instanceId}`),
        ]),
      )
      const encrypted = encryptScript(scriptText(script), [...recipients.values()])
      const decrypt = ({ instanceId }: NodeAddress, reply: string) => {
        const keys = recipients.get(instanceId)
        return keys && attempt(() => decryptReply(Buffer.from(reply, 'base64'), keys, encrypted))
      }
      return {
        line: assertFits(script, encryptedLine(own.publicKey, encrypted.wrappedKeys, encrypted.message)),
        // What the agent adds, such as a note that it has cut the output, stays.
        read: (node, output) => output.replace(REPLY, (_, reply: string) => decrypt(node, reply) ?? ''),
      }
    },
  }
}

const keyrings = new WeakMap<object, Keyring>()

/** All runners of a client share their keys, so that a run asks each node once. */
export function keyringOf(client: object): Keyring {
  const keyring = keyrings.get(client) ?? createKeyring()
  keyrings.set(client, keyring)
  return keyring
}
