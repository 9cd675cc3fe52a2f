import { createSecrets } from '../../runtime/secrets.ts'

/** What nothing that this program prints may contain. */
export const secrets = createSecrets()
