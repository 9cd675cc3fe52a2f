// Up to 61b2924f, an empty `expose-cidrs` was the default, and stood for the ranges of `allowed-cidrs`. Today an empty list is stored as `none`.

export function withDefaultExposeCidrs(stored: Readonly<Record<string, unknown>>) {
  const ranges = stored['expose-cidrs']
  return Array.isArray(ranges) && !ranges.length ? { ...stored, 'expose-cidrs': ['allowed-cidrs'] } : stored
}
