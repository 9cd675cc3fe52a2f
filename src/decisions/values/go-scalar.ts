const WORDS: readonly (readonly [RegExp, unknown])[] = [
  [/^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/, true],
  [/^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/, false],
  [/^(|~|null|Null|NULL)$/, null],
  [/^\+?\.(inf|Inf|INF)$/, Number.POSITIVE_INFINITY],
  [/^-\.(inf|Inf|INF)$/, Number.NEGATIVE_INFINITY],
  [/^\.(nan|NaN|NAN)$/, Number.NaN],
]

// No more digits than a 64-bit number has.
const INTEGER = /^([-+]?)(0x[\da-f]{1,16}|0b[01]{1,64}|0o?[0-7]{1,22}|0|[1-9]\d{0,19})$/i
const FLOAT = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i

/**
 * What RKE2, Kubernetes and Helm make of a value without quotes (go-yaml v2, resolve.go): `no` is false and `0644` is 420, as in YAML 1.1,
 * but dates and `1:30` stay text. An integer that a number can't hold is a bigint.
 */
export function goScalar(source: string): unknown {
  const word = WORDS.find(([pattern]) => pattern.test(source))
  if (word) return word[1]
  if (!/^([-+\d]|\.\d(_?\d)*([eE][-+]?\d+)?$)/.test(source)) return source
  const digits = source.replaceAll('_', '')
  const [, sign, integer] = INTEGER.exec(digits) ?? []
  if (!integer) return FLOAT.test(digits) && Number.isFinite(Number(digits)) ? Number(digits) : source
  const value = BigInt(integer.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n)
  return Number.isSafeInteger(Number(value)) ? Number(value) : value
}
