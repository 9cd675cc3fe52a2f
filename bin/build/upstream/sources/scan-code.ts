import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { KNOWN_MESSAGES } from '../../../../src/decisions/failures/causes.ts'
import { textsOf } from '../../texts-of-pattern.ts'
import type { Kind } from './reliance.ts'

// Finds what our code seems to rely on, so that a test can hold the list to the code.

export interface CodeFile {
  readonly path: string
  /** Without lines of comments. */
  readonly text: string
}

/** A subcommand with one flag, one name in a path, a key, or a fixed part of a message. */
export interface Mention {
  readonly kind: Kind
  readonly text: string
  readonly path: string
}

/** The code that runs a real RKE2 or reads what it writes. The simulations are left out. */
const CODE = '{src,local-cloud/src/host,local-cloud/src/machines}/**/*.{ts,sh,py}'

/** `npm run upstream -- RELEASE` compares these tables with the releases themselves. */
const TABLES = /cilium-chart-(keys|crds)\.ts$|rke2-keys\.ts$|kubelet-flags\.ts$/

const COMMENT = /^\s*(\/\/|\/\*|\* |\*\/|# |""".*"""$).*$/gm

export const readCode = (root: string): CodeFile[] =>
  globSync(CODE, { cwd: root })
    .filter((path) => !TABLES.test(path))
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8').replace(COMMENT, '') }))

export const findMentions = (files: readonly CodeFile[]): Mention[] =>
  files.flatMap((file) =>
    Object.entries(SCANNERS).flatMap(([kind, scan]) =>
      [...new Set(scan(file))].map((text) => ({ kind: kind as Kind, text, path: file.path })),
    ),
  )

const captures = (text: string, pattern: RegExp): string[] =>
  Array.from(text.matchAll(pattern), ([whole, captured = whole]) => captured)

const BELOW_THEIR_DIRECTORIES =
  /(?:(?:var\/lib\/rancher|etc\/rancher|run\/k3s|run\/cilium|fs\/bpf|RKE2_DATA\}?"?|\$rke2"?|node\.DATA\})\/|\bDATA \/ f?'|'(?=(?:agent|server)\/))([\w./{},*-]+)/g
const CREDENTIAL_FILE = /[a-z]+(?:-[a-z]+)+\.(?:crt|key|kubeconfig)\b/g

const namesInPaths = ({ text }: CodeFile): string[] =>
  [...captures(text, BELOW_THEIR_DIRECTORIES), ...captures(text, CREDENTIAL_FILE)].flatMap(namesOf)

/** The fixed names in a path. Names with a variable or a wildcard in them can't be looked up, and those with rke2-action are ours. */
export const namesOf = (path: string): string[] =>
  path
    .replace(/[.,]+$/, '')
    .split('/')
    .flatMap((name) => /^\{([^{}]+,[^{}]+)\}$/.exec(name)?.[1]?.split(',') ?? name)
    .filter((name) => /^\.?\w[\w.-]*$/.test(name) && !name.includes('rke2-action'))

const QUALIFIED_KEY =
  /(?:[\w-]+\.)*(?:cattle|k3s|rke2|cilium)\.io\/(?!v\d)[\w.-]*\w|\bio\.(?:cilium|containerd|cri-containerd)[./][\w./-]*\w/g
const VARIABLE = /\b(?:RKE2_CONTROL_PLANE|RKE2_AGENT|CONTAINERD|CATTLE|K3S)_[A-Z_]+/g

const keys = ({ text }: CodeFile): string[] => [
  ...captures(text, QUALIFIED_KEY).filter((key) => !/^(docs|update|get)\./.test(key)),
  ...captures(text, VARIABLE),
]

/** One of their programs, by its name or by that of our wrapper. */
const PROGRAM =
  /\b(?:ctr(?:_k8s)?|CTR|cilium-(?:dbg|health|bugtool)|hubble(?=[' ,]+(?:observe|status))|(?<![:/-])rke2(?=[' ,]+(?:server --|etcd-snapshot|certificate|secrets-encrypt|--)))(?![\w-])/
/** Its arguments, in a line of shell or in a list. They end where a list has the next whole command. */
const ARGUMENTS = /[' ,([]+((?:(?!', '[\w-]+ )[^|&;\n])*)/
const CALL = new RegExp(PROGRAM.source + ARGUMENTS.source, 'g')

/** The subcommand of each call, alone and with each of its flags: `images import`, `images import --local`. */
const commands = ({ text }: CodeFile): string[] =>
  captures(text, CALL).flatMap((call) => {
    const subcommand = /^[a-z][a-z-]*(?: [a-z][a-z-]*)?/.exec(call.replaceAll("', '", ' '))?.[0] ?? ''
    const flags = captures(call, /(?<![\w-])--[a-z][a-z-]+/g)
    return [subcommand, ...flags.map((flag) => `${subcommand} ${flag}`.trim())].filter(Boolean)
  })

/** A script that mentions one of these reads the output of their programs. */
const READS_OUTPUT =
  /journalctl(?! -u rke2-action)|RESET_LOG|cilium-dbg|cilium-agent|\bctr(_k8s)?\b|CTR|etcd-snapshot|var\/log\/pods/
const SEARCHES = /\bgrep\b|\bre\.(compile|search|match|findall)|^\s+r'|' (not )?in \w|\blogged\(/

function messages({ path, text }: CodeFile): string[] {
  if (path.endsWith('failures/causes.ts'))
    return KNOWN_MESSAGES.flatMap(({ pattern }) => textsOf(pattern)).flatMap(phrasesOf)
  if (path.endsWith('.ts') || !READS_OUTPUT.test(text)) return []
  const lines = text.split('\n').filter((line) => SEARCHES.test(line))
  return lines.flatMap((line) => captures(line, /'([^']*)'/g)).flatMap(phrasesOf)
}

/** The runs of two or more words in a pattern. */
const phrasesOf = (pattern: string): string[] =>
  captures(pattern.replaceAll(/\\[a-zA-Z]/g, '…'), /[A-Za-z][\w-]+(?::? [A-Za-z][\w-]*)+/g)

const SCANNERS: Readonly<Record<Kind, (file: CodeFile) => string[]>> = {
  path: namesInPaths,
  key: keys,
  command: commands,
  message: messages,
}
