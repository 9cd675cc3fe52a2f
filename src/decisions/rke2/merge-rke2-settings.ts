import type { Rke2Settings } from './rke2-settings.ts'

/** As RKE2 merges its files: a later value replaces an earlier one, and `key+` adds to it. */
export function mergeSettings(...files: readonly Rke2Settings[]): Rke2Settings {
  const merged: Record<string, Rke2Settings[string]> = {}
  for (const [key, value] of files.flatMap(Object.entries<Rke2Settings[string]>)) {
    const name = key.replace(/\+$/, '')
    merged[name] = key === name ? value : [merged[name] ?? [], value].flat().map(String)
  }
  return merged
}
