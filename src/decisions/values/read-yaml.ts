import {
  type Alias,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Scalar,
  visit,
  type YAMLMap,
} from 'yaml'
import { goScalar } from './go-scalar.ts'
import {
  type ParsedYaml,
  parseYaml,
  TOO_DEEP,
  TOO_LARGE,
  TOO_MANY,
  YAML_LIMITS,
  type YamlFault,
} from './parse-yaml.ts'

export type YamlPath = readonly (string | number)[]

/** Gives a value without quotes its type. Only the place of `1.10` says whether it is a number or a version. */
export type ScalarReader = (source: string, path: YamlPath, document: number) => unknown

/** Leaves every value as text, as in an input of an action. */
const asWritten: ScalarReader = (source) => source

export interface Yaml {
  /** Also empty ones, whose value is null. */
  readonly documents: readonly { readonly value: unknown; readonly line: number }[]
  /** Whether go-yaml, the parser of RKE2, Kubernetes and Helm, reads the same values from the text. */
  readonly isSameInGo: boolean
  /** `line 3: ` for what is at this path, or for the nearest key above it. */
  readonly placeOf: (path: readonly PropertyKey[]) => string
  /** The same as a number, in any of the documents. */
  readonly lineOf: (path: readonly PropertyKey[], document: number) => number | undefined
}

/**
 * The one reader of YAML and JSON that users write. Keys are text, aliases and `<<` are expanded, and `~`, `null` and an empty value are null.
 * A fault never quotes a value, which may be a password.
 */
export function readYaml(text: string, readScalar = asWritten): Yaml | YamlFault {
  const parsed = parseYaml(text)
  if ('fault' in parsed) return parsed
  const walk: Walk = { parsed, readScalar, document: 0, targets: new Map(), open: new Set(), ...UNUSED }
  try {
    const documents = parsed.trees.map(({ contents }, document) => {
      Object.assign(walk, { document, targets: aliasTargets(contents) })
      return { value: toValue(contents, [], walk), line: lineOf(contents, parsed) }
    })
    const first = documents.findIndex(({ value }) => value !== null)
    const lineIn: Yaml['lineOf'] = (path, document) =>
      findLine(parsed.trees[document]?.contents, path, parsed)
    const placeOf: Yaml['placeOf'] = (path) => (lineIn(path, first) ? `line ${lineIn(path, first)}: ` : '')
    const isSameInGo = !parsed.hasNewSyntax && !walk.differsInGo
    return { documents, isSameInGo, placeOf, lineOf: lineIn }
  } catch (error) {
    if (error instanceof YamlRefusal) return { fault: error.message, line: error.line }
    throw error
  }
}

class YamlRefusal extends Error {
  readonly line: number | undefined

  constructor(message: string, line?: number) {
    super(message)
    this.line = line
  }
}

interface Walk {
  readonly parsed: ParsedYaml
  readonly readScalar: ScalarReader
  readonly document: number
  readonly targets: ReadonlyMap<Node, Node | undefined>
  /** The collections around the current node. */
  readonly open: Set<Node>
  nodes: number
  bytes: number
  hasAliases: boolean
  differsInGo: boolean
}

const UNUSED = { nodes: 0, bytes: 0, hasAliases: false, differsInGo: false }

const lineOf = (node: unknown, { lineAt }: ParsedYaml) => lineAt((isNode(node) && node.range?.[0]) || 0)

const refusal = (node: unknown, { parsed }: Walk, fault: string) =>
  new YamlRefusal(`line ${lineOf(node, parsed)}: ${fault}`, lineOf(node, parsed))

/** What each alias stands for. The library searches all anchors for each alias. */
function aliasTargets(root: Node | null): Walk['targets'] {
  const anchors = new Map<string, Node>()
  const targets = new Map<Node, Node | undefined>()
  visit(root, {
    Node: (_key, node) => {
      if (isAlias(node)) targets.set(node, anchors.get(node.source))
      else if (node.anchor) anchors.set(node.anchor, node)
    },
  })
  return targets
}

const STANDARD_TAG = 'tag:yaml.org,2002:'

function follow(alias: Alias, walk: Walk): Node {
  const node = walk.targets.get(alias)
  walk.hasAliases = true
  if (!node)
    throw new YamlRefusal(
      `not YAML: Unresolved alias at line ${lineOf(alias, walk.parsed)}: set its anchor first, or put a value that begins with * in quotes`,
      lineOf(alias, walk.parsed),
    )
  if (walk.open.has(node)) throw refusal(alias, walk, 'this alias is inside its own anchor. Remove it')
  return node
}

/** Follows an alias, and counts the node against the limits. */
function enter(given: unknown, walk: Walk): unknown {
  const node = isAlias(given) ? follow(given, walk) : given
  if (isNode(node) && node.tag && node.tag !== '!' && !node.tag.startsWith(STANDARD_TAG))
    throw refusal(node, walk, 'YAML tags are not supported. Put a value that begins with ! in quotes')
  walk.bytes += isScalar(node) ? Buffer.byteLength(String(node.value)) : 0
  const fault =
    (++walk.nodes > YAML_LIMITS.nodes && TOO_MANY) ||
    (walk.bytes > YAML_LIMITS.bytes && TOO_LARGE) ||
    (walk.open.size > YAML_LIMITS.depth && TOO_DEEP)
  if (fault) throw new YamlRefusal(walk.hasAliases ? `with its aliases expanded, it ${fault}` : fault)
  return node
}

function toValue(given: unknown, path: YamlPath, walk: Walk): unknown {
  const node = enter(given, walk)
  if (isScalar(node)) return scalarValue(node, path, walk)
  if (!isMap(node) && !isSeq(node)) return null
  walk.open.add(node)
  const value = isMap(node)
    ? toObject(node, path, walk)
    : node.items.map((item, at) => toValue(item, [...path, at], walk))
  walk.open.delete(node)
  return value
}

/** A no-break space where YAML needs a space: as indentation, after a key's colon or a list's dash, or at the end of a line. */
const MISPLACED_SPACE = /^([^\s:]*:|-)?\u00a0|\u00a0$/

function sourceOf(node: Scalar, walk: Walk): string {
  const source = String(node.value ?? '')
  // go-yaml takes a tab at the start of a block for indentation.
  if (node.type?.startsWith('BLOCK') && /^\n*\t/.test(source)) walk.differsInGo = true
  if (node.type !== 'PLAIN') return source
  if (MISPLACED_SPACE.test(source))
    throw refusal(node, walk, 'YAML treats no-break spaces as letters. Replace them with normal ones')
  // Between braces or brackets, go-yaml ends a value at a question mark, and rejects a colon at its start.
  if (/^:|\?/.test(source) && [...walk.open].some((one) => 'flow' in one && one.flow)) walk.differsInGo = true
  return source
}

function decodeBinary(node: Scalar, base64: string, walk: Walk): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(Buffer.from(base64, 'base64'))
  } catch {
    throw refusal(node, walk, 'this !!binary value is not UTF-8 text. To keep it as base64, remove the tag')
  }
}

function scalarValue(node: Scalar, path: YamlPath, walk: Walk): unknown {
  const source = sourceOf(node, walk)
  const tag = node.tag?.replace(STANDARD_TAG, '')
  if (tag === 'binary') return decodeBinary(node, source, walk)
  if (tag ? !['int', 'float', 'bool', 'null'].includes(tag) : node.type !== 'PLAIN') return source
  const inGo = goScalar(source)
  const value = inGo === null ? null : walk.readScalar(source, path, walk.document)
  if (!Object.is(value, inGo)) walk.differsInGo = true
  return value
}

function toObject({ items }: YAMLMap, path: YamlPath, walk: Walk): object {
  const entries = new Map<string, unknown>()
  const own = new Set<string>()
  for (const pair of items) {
    const key = keyOf(pair.key, walk)
    if (key === MERGE) {
      merge(entries, pair.value, path, walk)
      continue
    }
    if (own.has(key)) throw refusal(pair.key, walk, `the key "${key}" is there twice. Remove one`)
    own.add(key)
    entries.set(key, toValue(pair.value, [...path, key], walk))
  }
  return Object.fromEntries(entries)
}

const MERGE = Symbol('<<')

function keyOf(given: unknown, walk: Walk): string | typeof MERGE {
  const node = enter(given, walk)
  if (!isScalar(node))
    throw refusal(
      node,
      walk,
      'a key must be text. If this is a template such as {{ name }}, fill it in first',
    )
  const key = sourceOf(node, walk)
  if (node.type !== 'PLAIN') return key
  if (String(goScalar(key)) !== key) walk.differsInGo = true
  return key === '<<' ? MERGE : key
}

/** Adds what `entries` lacks from the value of `<<`, which is a mapping or a list of them. */
function merge(entries: Map<string, unknown>, node: unknown, path: YamlPath, walk: Walk): void {
  // go-yaml lets merged keys override those above them.
  if (entries.size) walk.differsInGo = true
  for (const item of isSeq(node) ? node.items : [node]) {
    const mapping = toValue(item, path, walk)
    if (typeof mapping !== 'object' || !mapping || Array.isArray(mapping))
      throw refusal(item, walk, '<< needs a mapping, as in <<: *defaults')
    for (const [key, value] of Object.entries(mapping)) if (!entries.has(key)) entries.set(key, value)
  }
}

function findLine(root: unknown, path: readonly PropertyKey[], parsed: ParsedYaml): number | undefined {
  let parent = root
  let line: number | undefined
  for (const key of path) {
    const pair = isMap(parent)
      ? parent.items.find((one) => isScalar(one.key) && one.key.value === String(key))
      : undefined
    const at = isSeq(parent) ? parent.items[Number(key)] : pair?.key
    if (!isNode(at)) break
    line = lineOf(at, parsed)
    parent = pair ? pair.value : at
  }
  return line
}
