import { createHash, randomBytes } from 'node:crypto'

/** What file-part.sh does to an answer if the script has a key. */
export function withEncryptedPart(answer, key: string | undefined) {
  if (!key || !answer?.part) return answer
  const [data, nonce] = [Buffer.from(answer.part, 'base64'), randomBytes(16)]
  const stream = createHash('shake256', { outputLength: data.length }).update(key).update(nonce).digest()
  const encrypted = data.map((byte, index) => byte ^ stream[index])
  return { ...answer, part: Buffer.concat([nonce, encrypted]).toString('base64') }
}
