import type { ValueCondition } from '../../../src/decisions/cilium/value-conditions.ts'

/** One of these lists of conditions has to be met as a whole. */
type Cases = readonly (readonly ValueCondition[])[]

const ALWAYS: Cases = [[]]
const NEVER: Cases = []

/** Part of a template, with the conditions under which Helm renders it. */
export interface Part {
  readonly text: string
  readonly cases: Cases
}

/** Splits a template at its `if`, `with` and `else`. Conditions that don't depend on values alone count as met. */
export function partsOf(template: string): Part[] {
  const state: State = { variables: new Map(), open: [] }
  return template.split(/\{\{-?(?!\/\*)([\s\S]*?)-?\}\}/).flatMap((text, at) => {
    if (at % 2) follow(state, text)
    return at % 2 || !text.trim() ? [] : { text, cases: state.open.reduce(both, ALWAYS) }
  })
}

interface State {
  readonly variables: Map<string, Cases>
  /** The cases of the blocks that have no `end` yet. */
  readonly open: Cases[]
}

function follow({ variables, open }: State, action: string): void {
  const [, word = '', rest = ''] = /^\s*(\S+)\s*([\s\S]*)$/.exec(action) ?? []
  if (word === 'if' || word === 'with') open.push(casesOf(rest, variables))
  else if (/^(range|define|block)$/.test(word)) open.push(ALWAYS)
  else if (word === 'else') open.splice(-1, 1, ALWAYS)
  else if (word === 'end') open.pop()
  else if (/^\$.* :?=/.test(`${word} ${rest}`))
    variables.set(word, casesOf(rest.replace(/^:?=/, ''), variables))
}

type Expression = string | readonly Expression[]

/** `and .Values.a (not .Values.b)` as nested lists. What follows a pipe, such as `toString`, is left out. */
function readExpression(text: string): Expression {
  const lists: Expression[][] = [[]]
  for (const [token] of text.matchAll(/"[^"]*"|[()|]|[^\s()|]+/g)) {
    if (token === '(') lists.push([])
    else if (token !== ')') lists.at(-1)?.push(token)
    else lists.at(-2)?.push(lists.pop() ?? [])
  }
  return simplify(lists[0] ?? [])
}

const simplify = (expression: Expression): Expression => {
  if (typeof expression === 'string') return expression
  const pipe = expression.indexOf('|')
  const parts = (pipe < 0 ? expression : expression.slice(0, pipe)).map(simplify)
  return parts.length === 1 ? (parts[0] ?? '') : parts
}

const casesOf = (text: string, variables: ReadonlyMap<string, Cases>): Cases =>
  evaluate(readExpression(text), variables)

const pathOf = (expression: Expression | undefined) =>
  typeof expression === 'string' ? /^\.Values\.(.+)$/.exec(expression)?.[1] : undefined

function evaluate(expression: Expression, variables: ReadonlyMap<string, Cases>): Cases {
  const path = pathOf(expression)
  if (path !== undefined) return [[path]]
  if (typeof expression === 'string') return variables.get(expression) ?? ALWAYS
  const [name, ...given] = expression
  const cases = () => given.map((one) => evaluate(one, variables))
  if (name === 'and') return cases().reduce(both, ALWAYS)
  if (name === 'or') return cases().flat()
  const [first, second] = given
  const compared = pathOf(first)
  if (name === 'not' && compared !== undefined) return [[`!${compared}`]]
  if (name === 'eq' && compared !== undefined && typeof second === 'string')
    return [[`${compared}=${second.replaceAll('"', '')}`]]
  // A new cluster has no CRDs but those of Cilium.
  return name === '.Capabilities.APIVersions.Has' ? NEVER : ALWAYS
}

const both = (one: Cases, other: Cases): Cases =>
  one.flatMap((first) => other.map((second) => [...new Set([...first, ...second])]))
