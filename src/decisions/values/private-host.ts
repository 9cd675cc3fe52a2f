import { contains } from './cidr.ts'

// The last range also has the addresses of a tailnet (RFC 6598).
export const PRIVATE_RANGES = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10']

// Reserved for private networks by ICANN (.internal), RFC 6762 and RFC 8375, or never in public use.
const PRIVATE_NAME = /\.(internal|local|home\.arpa|lan|corp|home|intranet)$/i

/** Whether a host only exists within a network, so that other machines may not reach it. @param host a name or an IPv4 address */
export const isPrivateHost = (host: string): boolean =>
  /^[\d.]+$/.test(host)
    ? PRIVATE_RANGES.some((range) => contains(range, `${host}/32`))
    : PRIVATE_NAME.test(host)
