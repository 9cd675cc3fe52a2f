import { stripVTControlCharacters } from 'node:util'

// Messages are plain text, because they also go to logs and to JSON. So these patterns guess where a command begins and ends. A wrong guess
// only moves a line break.

/** This program in all forms of `typedCommand`, and the programs that messages tell the user to run. */
const PROGRAM =
  /(?:npx|npm start|node \S+\.js|rke2-action|aws|kubectl|crictl|helm|docker|sudo|curl|systemctl|journalctl|export)/
/** Quoted text may contain spaces. */
const ARGUMENT = /(?:'[^'\n]*'|"[^"\n]*"|[^\s'"])+/
/** A space inside of a command. One after punctuation, or before one of these English words, ends the command. */
const SPACE_IN_COMMAND =
  /(?<![.,;:)]) +(?!(?:again|and|as|first|for|if|in|is|lists|on|or|shows|then|to|which|with)\b(?!-))/
const COMMAND_OR_WORD = new RegExp(
  `\\(?${PROGRAM.source}(?:${SPACE_IN_COMMAND.source}${ARGUMENT.source})+(?!\\S)|--[\\w-]+${SPACE_IN_COMMAND.source}[^\\s-]\\S*|\\S+`,
  'g',
)

/** The parts of a text that no line break may split. Prose may begin with a program's name too, but it has no options. */
const partsOf = (text: string, columns: number): string[] =>
  (text.match(COMMAND_OR_WORD) ?? ['']).flatMap((part) =>
    lengthOf(part) <= columns || / -|^(npx|node) /.test(part) ? part : part.split(/ +/),
  )

const lengthOf = (text: string) => stripVTControlCharacters(text).length

/**
 * Breaks text into lines of at most `columns`, between words and never inside of a command or before the value of an option. A longer word or
 * command gets its own line, which the terminal folds without adding a line break to what the user copies.
 */
export const wrap = (text: string, columns: number): string[] => fillLines(partsOf(text, columns), columns)

function fillLines(parts: readonly string[], columns: number): string[] {
  const lines: string[] = []
  for (const part of parts) {
    const last = lines.at(-1)
    if (last !== undefined && lengthOf(last) + lengthOf(part) < columns)
      lines[lines.length - 1] = `${last} ${part}`
    else lines.push(part)
  }
  return lines
}

/** An indented command is copied with its whole line, whatever its arguments are. */
const COMMAND_LINE = new RegExp(`^ +${PROGRAM.source} .* -`)

/** Wraps the lines that are longer than `columns`, and keeps their indentation. */
export const wrapLines = (text: string, columns: number): string =>
  text
    .split('\n')
    .map((line) => (lengthOf(line) > columns && !COMMAND_LINE.test(line) ? wrapLine(line, columns) : line))
    .join('\n')

function wrapLine(line: string, columns: number): string {
  const indent = /^ */.exec(line)?.[0] ?? ''
  return wrap(line, columns - indent.length)
    .map((part) => indent + part)
    .join('\n')
}

/** At most `count` lines of at most `columns`. Words that don't fit are left out whole, and `…` takes their place. */
export function shorten(text: string, columns: number, count = 1): string[] {
  const words = text.split(/\s+/).map((word) => (word.length > columns - 2 ? '…' : word))
  const lines = fillLines(words, columns)
  if (lines.length <= count) return lines
  return [...lines.slice(0, count - 1), withEllipsis(lines[count - 1] ?? '', columns)]
}

const withEllipsis = (line: string, columns: number): string =>
  line.length + 2 > columns ? withEllipsis(line.replace(/ ?\S*$/, ''), columns) : `${line} …`
