import { createSecrets } from '../../runtime/secrets.ts'

/** The values that are masked in everything this program prints. */
export const secrets = createSecrets()
