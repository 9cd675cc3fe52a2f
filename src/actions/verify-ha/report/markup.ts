/** HTML. Only `html` creates it, so that other text can't become markup. */
export interface Markup {
  readonly markup: string
}
type MarkupPart = string | number | Markup | readonly MarkupPart[] | false | undefined

/** Everything between the literal parts is escaped, unless it is markup itself. Attributes need quotes. */
export const html = (literals: TemplateStringsArray, ...parts: readonly MarkupPart[]): Markup => ({
  markup: literals.reduce((all, literal, at) => all + render(parts[at - 1]) + literal),
})

function render(part: MarkupPart): string {
  if (part === undefined || part === false) return ''
  if (typeof part === 'string' || typeof part === 'number') return escapeText(String(part))
  return 'markup' in part ? part.markup : part.map(render).join('')
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** For XML and HTML. Output of nodes may have control characters, which XML does not allow even as entities. */
export const escapeText = (text: string): string =>
  text
    .replace(/[^\t\n\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu, '')
    .replace(/[&<>"]/g, (one) => ENTITIES[one] ?? '')
