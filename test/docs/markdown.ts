import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { filesOf } from '../repository-files.ts'
import { root } from '../workflows/repositories.ts'

export interface Page {
  /** Path in the repository. */
  readonly file: string
  readonly text: string
}

/** A code block or inline code, with its location. */
export interface Snippet {
  readonly place: string
  /** The language of a code block, or `inline`. */
  readonly language: string
  readonly text: string
}

/** All pages for users. */
export const pages = (): Page[] =>
  filesOf('*.md')
    .filter((file) => !file.startsWith('test/'))
    .map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }))

const FENCE = /^( *)```(\w*)[^\n]*\n(.*?)^\1```/gms

/** The code blocks of a page, without indentation. */
export const codeBlocks = ({ file, text }: Page): Snippet[] =>
  [...text.matchAll(FENCE)].map(({ index, 1: margin = '', 2: language = '', 3: code = '' }) => ({
    place: `${file}:${text.slice(0, index).split('\n').length}`,
    language,
    text: code.replaceAll(new RegExp(`^${margin}`, 'gm'), ''),
  }))

/** The page without its code blocks. */
export const proseOf = ({ text }: Page): string => text.replaceAll(FENCE, '')

/** Inline code. */
export const codeSpans = (page: Page): Snippet[] =>
  [...proseOf(page).matchAll(/`([^`\n]+)`/g)].map(([, code = '']) => ({
    place: `${page.file}: \`${code}\``,
    language: 'inline',
    text: code.replaceAll('\\|', '|'),
  }))
