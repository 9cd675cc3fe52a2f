/** What the local cloud can replace with a stand-in. */
const PARTS = ['AWS', 'machines', 'RKE2', 'Cilium'] as const
export type StandIn = (typeof PARTS)[number]

/** The stand-ins that the local cloud names in each of its responses (local-cloud/README.md). None for AWS, at whatever endpoint. */
export function parseStandIns(headers: Readonly<Record<string, string>>): StandIn[] {
  const named = headers['x-local-cloud-stand-ins']?.split(/,\s*/) ?? []
  return PARTS.filter((part) => named.includes(part))
}
