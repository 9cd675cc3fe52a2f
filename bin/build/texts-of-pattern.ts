/** The texts that a regular expression matches, for readers to search for. `…` replaces variable parts. */
export function textsOf({ source }: RegExp): string[] {
  let rest = source
  const takeOne = (): string[] => {
    const [taken, escaped] = /^(?:\\(.)|\[(?:\\.|[^\]])*\]|.)[*+]?/s.exec(rest) ?? ['']
    rest = rest.slice(taken.length)
    if (/^\\[SsdwW]|^\[|^\./.test(taken)) return ['…']
    if (/^[\^$]|^\\[bB]/.test(taken)) return ['']
    return [escaped ?? taken]
  }
  const takeGroup = (): string[] => {
    rest = rest.slice(1)
    const inner = takeAlternatives()
    const optional = rest.startsWith(')?')
    rest = rest.slice(optional ? 2 : 1)
    return optional ? ['', ...inner] : inner
  }
  const takeAlternatives = (): string[] => {
    const all: string[] = []
    let texts = ['']
    while (rest && !rest.startsWith(')')) {
      if (rest.startsWith('|')) {
        rest = rest.slice(1)
        all.push(...texts)
        texts = ['']
        continue
      }
      const next = rest.startsWith('(') ? takeGroup() : takeOne()
      texts = texts.flatMap((text) => next.map((more) => text + more))
    }
    return [...all, ...texts]
  }
  return takeAlternatives().map((text) => text.trim())
}
