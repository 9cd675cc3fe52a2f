/** A field's values, in their order: numbers, or the bytes of texts and messages. */
type Fields = ReadonlyMap<number, readonly (number | Buffer)[]>

const VARINT = 0
const BYTES = 2

/** The fields of a message by number, in protobuf's wire format. @throws Error for fields of fixed length, which Kubernetes' objects don't have */
function fieldsOf(message: Buffer): Fields {
  const fields = new Map<number, (number | Buffer)[]>()
  let at = 0
  const varint = () => {
    let value = 0
    for (let factor = 1; ; factor *= 128) {
      const byte = message[at++] ?? 0
      value += (byte & 127) * factor
      if (byte < 128) return value
    }
  }
  while (at < message.length) {
    const key = varint()
    const [field, type] = [Math.floor(key / 8), key % 8]
    if (type !== VARINT && type !== BYTES) throw new Error(`wire type ${type}`)
    const length = varint()
    fields.set(field, [
      ...(fields.get(field) ?? []),
      type === VARINT ? length : message.subarray(at, at + length),
    ])
    if (type === BYTES) at += length
  }
  return fields
}

const messageIn = (fields: Fields, field: number): Fields => {
  const [value] = fields.get(field) ?? []
  return value instanceof Buffer ? fieldsOf(value) : new Map()
}

/**
 * An Eviction in Kubernetes' binary form, as kubectl drain sends it: `k8s\0`, then runtime.Unknown with the object in field 2. Its field 2
 * has the DeleteOptions (k8s.io/apimachinery/pkg/apis/meta/v1/generated.proto).
 */
export function evictionFromProtobuf(body: Buffer): object {
  const options = messageIn(messageIn(fieldsOf(body.subarray(4)), 2), 2)
  const [grace] = options.get(1) ?? []
  return {
    deleteOptions: {
      ...(typeof grace === 'number' && { gracePeriodSeconds: grace }),
      ...(options.has(4) && { propagationPolicy: String(options.get(4)?.[0]) }),
      ...(options.has(5) && { dryRun: options.get(5)?.map(String) }),
    },
  }
}
