import { createHash } from 'node:crypto'

/**
 * The ClientToken for a request, which makes it idempotent: EC2 answers a repeated request with what the first one created. It is a
 * hash of the request, since EC2 rejects a token that is reused with other parameters. 64 characters is EC2's limit.
 */
export const clientTokenOf = (request: unknown): string =>
  createHash('sha256').update(JSON.stringify(request)).digest('hex')
