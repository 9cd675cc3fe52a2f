import { existsSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Notes the imported archives in `.cache.json`, if that file exists (k3s-io/k3s, pkg/agent/containerd/watcher.go). A real RKE2 skips these
 * archives at its next start. Here an import takes no time, so they are read again.
 */
export function writeImportCache(directory: string, archives: readonly string[]): void {
  const cache = join(directory, '.cache.json')
  if (!existsSync(cache)) return
  const entries = archives.flatMap((file) => {
    const stats = statSync(file, { throwIfNoEntry: false })
    return stats ? [[file, { size: stats.size, modTime: stats.mtime }]] : []
  })
  writeFileSync(cache, JSON.stringify(Object.fromEntries(entries)))
}
