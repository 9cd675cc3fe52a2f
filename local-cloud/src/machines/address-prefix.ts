/** The /16 that an address or range lies in, as its first two numbers: `172.31`. No VPC is larger. */
export const prefixOf = (address: string): string => address.split('.', 2).join('.')

/** The same address or range in another /16. One outside `from` stays as it is. */
export const movePrefix = (address: string, from: string, to: string): string =>
  prefixOf(address) === from ? `${to}${address.slice(from.length)}` : address
