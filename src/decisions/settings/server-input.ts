import { type Rke2Settings, withoutPlus } from '../rke2/rke2-settings.ts'

/** The input in which the user has set one of these keys for servers. @param serverConfig the value of rke2-server-config */
export const serverInput = (serverConfig: Rke2Settings | undefined, ...keys: readonly string[]): string =>
  Object.keys(serverConfig ?? {}).some((key) => keys.includes(withoutPlus(key)))
    ? 'rke2-server-config'
    : 'rke2-config'
