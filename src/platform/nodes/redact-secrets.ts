// The nodes use the same patterns in Python, so they use only syntax that both languages support. The text of a capture group is not redacted.

const BY_SHAPE: readonly RegExp[] = [
  // A file that begins with `-----BEGIN`, in base64, unless it is a certificate.
  /\bLS0tLS1CRUdJTiB(?!DRVJUSUZJQ0FU)[\w+/=]+/g,
  // The cluster's full token: K10, the hash of the CA, and user:password.
  /\bK10[0-9a-f]{64}::\S+/g,
  // Temporary and long-lived AWS key ids; the secret beside one is caught by its name below.
  /\b(?:AKIA|ASIA)[A-Z0-9]{16}\b/g,
  /\beyJ[\w-]+\.eyJ[\w-]+\.[\w-]+/g,
  // The credentials in a URL, such as a proxy's.
  /(\/\/)[^\s/"']+(?=@(?!sha256:))/g,
]

/** Secrets in the logs and files of an RKE2 node. */
const SECRETS: readonly RegExp[] = [
  // This pattern comes before those for names, as `private_key: -----BEGIN …` would lose its beginning.
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
  // The end of a key whose beginning was cut off with what preceded the text.
  /^[\s\S]*?-----END [A-Z ]*PRIVATE KEY-----/g,
  ...BY_SHAPE,
  // `token: x`, `"client-key-data":"x"`, `--token=x`, `AWS_SECRET_ACCESS_KEY=x`, `Authorization: Bearer x`, `"--token","x"`, also inside of quoted JSON.
  // Without a sign between them, only what can't be a word counts as the value.
  // RKE2's "failed to validate token: " is followed by the reason, which is needed to find the cause.
  /((?<!failed to validate )(?:token|password|client-key-data|private[-_]?key|secret[-_]?(?:access[-_]?)?key|authorization)(?:\\*["']?\s*[=:]\s*\\*["']?|\\*["'],\\*["']|\s+(?=(?:bearer |basic )?[^\s"',]*[\d=+/_-])))(?:bearer |basic )?[^\s"',]+/gi,
]

const NAME = '(?:token|password|client-key-data|private[-_]?key|secret[-_]?(?:access[-_]?)?key|authorization)'
const VALUE = String.raw`[^\s"',]+`
const QUOTE = String.raw`\\*["']`

/** Secrets in the output of the user's programs, where a name is mostly followed by the cause of an error: "failed to get token: unauthorized". */
const USER_SECRETS: readonly RegExp[] = [
  // A whole key, or one that was cut at either end, but not a message that only mentions such a line.
  /-----BEGIN [A-Z ]*PRIVATE KEY-----(?:[\s\S]{0,8000}?-----END [A-Z ]*PRIVATE KEY-----|(?:(?:\s|\\n)+[A-Za-z0-9+/=]{16,})+)/g,
  /^[A-Za-z0-9+/=\r\n]*-----END [A-Z ]*PRIVATE KEY-----/g,
  ...BY_SHAPE,
  ...[
    // `token=x`, `"token": "x"`, `"--token","x"`
    String.raw`(${NAME}(?:(?:${QUOTE})?\s*=\s*(?:${QUOTE})?|${QUOTE}\s*:\s*${QUOTE}|${QUOTE},${QUOTE}))(?:bearer |basic )?${VALUE}`,
    String.raw`(authorization:[ \t]*["']?)(?:bearer|basic) ${VALUE}`,
    // A line of YAML.
    String.raw`((?:^|\n)[ \t]*(?:- )?[\w.-]{0,64}${NAME}:[ \t]+["']?)${VALUE}(?=["']?\r?(?:\n|$))`,
    // In a sentence, only what is neither a word, a number, a date, a path nor a URL.
    String.raw`(${NAME}(?:["']?:[ \t]*|[ \t]+)["']?)(?:bearer |basic )?(?!/|\w+://|\d{4}-\d\d-)(?=[^\s"',]{0,64}\d)(?=[^\s"',]{0,64}[a-z])[^\s"',]{7,}`,
  ].map((source) => new RegExp(source, 'gi')),
]

/** Each pattern with whether its case matters. */
const forPython = (secrets: readonly RegExp[]) =>
  JSON.stringify(secrets.map(({ source, ignoreCase }) => [source, !ignoreCase]))

/** The patterns for the nodes, as JSON. */
export const SECRET_PATTERNS = forPython(SECRETS)
export const USER_SECRET_PATTERNS = forPython(USER_SECRETS)

const redact = (secrets: readonly RegExp[], text: string): string =>
  secrets.reduce(
    (redacted, secret) =>
      redacted.replaceAll(secret, (_, kept: unknown) => `${typeof kept === 'string' ? kept : ''}***`),
    text,
  )

/** Replaces every known kind of secret with `***`. Does not change the lines otherwise. */
export const redactSecrets = (text: string): string => redact(SECRETS, text)

/** Replaces only what can't be the text of a message. */
export const redactUserOutput = (text: string): string => redact(USER_SECRETS, text)

/** For programs that are joined from fragments, which use these names without importing them. */
export const REDACT_IN_PYTHON = 'import json, os, re\nfrom lib.redaction import redact'
