import { type Scripts, wordsOf } from './script.ts'

/** The scripts that load container images. A machine downloads only from a URL that ends in the file that it was told. */
export const imageScripts: Scripts = {
  'find-images'({ machine: { disk, rke2 }, settings }) {
    const present = disk.containerImages ?? {}
    const stateOf = ({ id, names }: { id: string; names: string[] }) => {
      if (names.every((name) => present[name] === id)) return 'loaded'
      return Object.values(present).includes(id) ? 'unnamed' : 'missing'
    }
    return {
      platform: 'linux/amd64',
      states: rke2 ? JSON.parse(settings['IMAGES'] ?? '').map(stateOf) : null,
    }
  },
  'evict-outdated': () => ({ evicted: 0, remaining: [] }),
  'load-image'({
    machine: { disk },
    settings: { IMAGE_ID = '', NAMES, URL_PARAMETER, FILE },
    readParameter,
  }) {
    const isThere = URL_PARAMETER
      ? readParameter(URL_PARAMETER).includes(`${FILE}?`)
      : Object.values(disk.containerImages ?? {}).includes(IMAGE_ID)
    if (!isThere) return { fault: 'transfer', detail: 'NoSuchKey' }
    disk.containerImages = {
      ...disk.containerImages,
      ...Object.fromEntries(wordsOf(NAMES).map((name) => [name, IMAGE_ID])),
    }
    return {}
  },
}
