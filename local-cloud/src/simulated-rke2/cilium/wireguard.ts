import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

export const WIREGUARD_PORT = 51871

// modprobe configuration of hardened images. Either line prevents the kernel from loading the module on demand.
const FORBIDS = /^\s*(blacklist\s+wireguard|install\s+wireguard\s+\S*\/(false|true))\s*$/m

/**
 * Whether this machine's configuration allows WireGuard. Our datapath doesn't need it, so a host without it
 * can still have machines with it. Of modprobe's directories, only this one belongs to the machine; the others may be the host's.
 */
export const hasWireguard = (directory = '/run/modprobe.d'): boolean =>
  !existsSync(directory) ||
  !readdirSync(directory).some(
    (file) => file.endsWith('.conf') && FORBIDS.test(readFileSync(join(directory, file), 'utf8')),
  )

/** The agent's error when encryption is enabled but not available (Cilium 1.20, daemon/cmd/root.go and pkg/wireguard/agent). */
export const NO_WIREGUARD =
  'level=fatal msg="unable to run agent: failed to start: WireGuard not supported by the Linux kernel (netlink: operation not supported). Please upgrade your kernel, or manually install the kernel module (https://www.wireguard.com/install/)"'
