import { realpathSync } from 'node:fs'

/** Path of this program, which also runs as static pods and containers. */
export const programFile = (): string => realpathSync(process.argv[1] ?? '')
