import type { Setting } from './release.ts'

/** An option in the output of `rke2 server --help`. */
interface Option {
  readonly name: string
  readonly takes: Setting['takes']
  readonly usage: string
}

const DURATION = /^(\d+(\.\d+)?(h|m|s|ms))+$/

/**
 * Parses `   --tls-san value [ --tls-san value ]   (listener) Add names (default: …) [$RKE2_…]`, as urfave/cli v2 writes it. Numbers and
 * durations always have a default there, and that of a text is in quotes.
 */
export const optionsIn = (help: string): Option[] =>
  help.split('\n').flatMap((line) => {
    const [, name = '', form = '', usage = ''] = /^ {3}--([\w-]+)(.*?)(?: {2,}(.*))?$/.exec(line) ?? []
    return name && name !== 'help' ? { name, takes: typeOf(form, usage), usage } : []
  })

function typeOf(form: string, usage: string): Setting['takes'] {
  if (form.includes('[ --')) return 'list'
  if (!/^ [^-,]/.test(form.replace(/^, -\w/, ''))) return 'flag'
  const value = [...usage.matchAll(/\(default: ([^)]*)\)/g)].at(-1)?.[1] ?? ''
  if (/^\d+$/.test(value)) return 'number'
  return DURATION.test(value) ? 'duration' : 'text'
}

/** `… one of none, traefik, ingress-nginx; the first …`: the words after "one of". */
export const choicesIn = (usage = ''): string[] =>
  (/\bone of ([\w-]+(?:, [\w-]+)*)/.exec(usage)?.[1] ?? '').split(', ').filter(Boolean)
