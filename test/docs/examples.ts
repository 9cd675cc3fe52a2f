import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { filesOf } from '../repository-files.ts'
import { root } from '../workflows/repositories.ts'

/** A workflow or a part of one, with its location. */
export interface Example {
  place: string
  text: string
}

const indented = (text: string) => text.replaceAll(/^(?=.)/gm, '      ')

/** Completes a part of a workflow. */
function completed(text: string): string {
  if (/^- /m.test(text) && !/^jobs:/m.test(text))
    return `on: push\njobs:\n  example:\n    runs-on: ubuntu-latest\n    steps:\n${indented(text)}`
  return /^on:/m.test(text) ? text : `on: push\n${text}`
}

/** Every workflow in the Markdown files of this repository, with parts completed. */
export const examples = (): Example[] =>
  filesOf('*.md').flatMap((file) => {
    const markdown = readFileSync(join(root, file), 'utf8')
    return [...markdown.matchAll(/^( *)```ya?ml\n(.*?)^\1```/gms)].flatMap(
      ({ index, 1: margin = '', 2: text = '' }) => {
        const line = markdown.slice(0, index).split('\n').length
        const piece = text.replaceAll(new RegExp(`^${margin}`, 'gm'), '')
        return /^ *(- )?(uses|run|jobs):/m.test(piece)
          ? [{ place: `${file}:${line}`, text: completed(piece) }]
          : []
      },
    )
  })
