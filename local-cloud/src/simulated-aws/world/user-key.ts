import { randomBytes } from 'node:crypto'

/** The long-term access key of the account's one user. */
export interface UserKey {
  accessKeyId: string
  secretAccessKey: string
}

/** Different for each cloud, so that calls can't reach the wrong one by mistake. */
export function newUserKey(): UserKey {
  return {
    accessKeyId: `AKIA${randomBytes(8).toString('hex').toUpperCase()}`,
    secretAccessKey: randomBytes(30).toString('base64'),
  }
}
