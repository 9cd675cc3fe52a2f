/** Masks secrets in text. */
export interface Secrets {
  add(secret: string): void
  redact(text: string): string
}

// Shorter lines of a secret, such as a bracket, occur everywhere.
const SHORTEST_LINE = 6

export function createSecrets(): Secrets {
  const secrets = new Set<string>()
  return {
    add(secret) {
      const lines = secret.split(/\r?\n/).map((line) => line.trim())
      for (const one of [secret.trim(), ...lines.filter((line) => line.length >= SHORTEST_LINE)])
        if (one) secrets.add(one)
    },
    // Longest first: a secret may contain another.
    redact: (text) =>
      [...secrets]
        .sort((one, other) => other.length - one.length)
        .reduce((rest, secret) => rest.replaceAll(secret, '***'), text),
  }
}
