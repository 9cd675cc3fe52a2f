import { inflateSync } from 'node:zlib'

/** What the settings of a script ask lib/command.py to run. */
export const requestOf = ({ REQUEST }: Readonly<Record<string, string>>) =>
  JSON.parse(inflateSync(Buffer.from(REQUEST, 'base64')).toString())
