// The grammar of distribution/reference, regexp.go.
const HOST = String.raw`[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?(?::\d+)?`
const PART = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*'
const NAME = new RegExp(String.raw`^(?:(${HOST})/)??(${PART}(?:/${PART})*)(?::(\w[\w.-]{0,127}))?$`)
const LONGEST = 384

/** The name under which the kubelet looks for an image: `shop` is docker.io/library/shop:latest. Undefined if the text is no name with an optional tag. */
export function fullImageName(text: string): string | undefined {
  const [, host, path, tag = 'latest'] = (text.length <= LONGEST && NAME.exec(text)) || []
  if (!path) return undefined
  const parts = [...(host ? [host] : []), ...path.split('/')]
  const hasRegistry = parts.length > 1 && /[.:]|^localhost$/.test(parts[0] ?? '')
  if (host && !hasRegistry) return undefined
  const registry =
    (hasRegistry ? parts.shift() : undefined)?.replace(/^index\.(?=docker\.io$)/, '') ?? 'docker.io'
  if (registry === 'docker.io' && parts.length === 1) parts.unshift('library')
  return `${[registry, ...parts].join('/')}:${tag}`
}

/** Shortens a full name in the way that people write it: without docker.io/library. */
export const shortImageName = (name: string): string =>
  name.replace(/^docker\.io\/(library\/(?=[^/]+$))?/, '')

/** The full names that an image gets on nodes. Podman calls its builds localhost/shop:pr, and pods ask for shop:pr. */
export const namesOnNodes = (text: string): string[] => [
  ...new Set([text.replace(/^localhost\//, ''), text].flatMap((name) => fullImageName(name) ?? [])),
]

export const hasTag = (name: string): boolean => /:[^/]+$/.test(name)

/** Docker refuses capitals between the registry and the tag. */
function caseFault(text: string): string | undefined {
  const lowercase = text.replace(/^(.*\/)?[^:]*/s, (name) => name.toLowerCase())
  return fullImageName(lowercase) && `"${text}" must be lowercase: ${lowercase}`
}

/** The full names on nodes for a name in an archive, or why there are none. */
export function parseArchivedName(text: string): { names: string[]; fault?: string } {
  const [name = '', digest] = text.split('@')
  if (digest && !hasTag(name)) return { names: [], fault: `"${text}" has a digest, but no tag` }
  const names = namesOnNodes(name)
  return names.length ? { names } : { names, fault: caseFault(name) ?? `"${text}" is not a valid name` }
}

/** Whether an item of `images` is written as a file, or as `-` for stdin. An image such as `shop:1.tar` has a colon, which a path has only in C:\. */
export const isArchivePath = (text: string): boolean =>
  /^([./~\\]|[A-Z]:[\\/]|-$)/.test(text) || /^[^:]+\.(tar(\.\w+)?|tgz|txz|tzst|tbz2?)$/.test(text)

/** Whether a value is meant for the input `image`, which is the machines' operating system. */
const isMachineImage = (text: string): boolean =>
  /^(ami-[0-9a-f]{8,17}|ubuntu-\d\d\.\d\d|amazon-linux-\d+)$/.test(text)

/** What is wrong with an item of `images`, or undefined. */
export function imageSourceFault(text: string): string | undefined {
  if (isArchivePath(text)) return undefined
  if (isMachineImage(text))
    return `"${text}" is an operating system for machines: set image instead. images is for container images, such as shop:pr`
  if (/^(sha256:)?[0-9a-f]{12,64}$|@sha256:/.test(text))
    return `"${text}" is an ID or digest: pods find a loaded image by its tag, so specify a tag, such as shop:pr`
  if (fullImageName(text)) return undefined
  return (
    caseFault(text) ??
    `"${text}" is neither an image, such as shop:pr, nor an archive, such as app.tar or ./app${/\s/.test(text) ? '. Separate multiple images with commas or newlines' : ''}`
  )
}
