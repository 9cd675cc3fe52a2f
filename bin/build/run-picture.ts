import { stripVTControlCharacters } from 'node:util'
import { html, type Markup } from '../../src/actions/verify-ha/report/markup.ts'

/** Written by bin/record-run.mjs. */
export const RECORDING = 'bin/build/recorded-run.txt'
export const PICTURE = 'docs/npm-start.svg'
export const COLUMNS = 112

const ESCAPE = '\u001b'
const MOVEMENT = new RegExp(`(\\n|${ESCAPE}\\[[?\\d]*[A-Za-ln-z])`)
const STYLE = new RegExp(`${ESCAPE}\\[(\\d+)m`)

/** What a terminal shows after this output, with its colors. The progress view only moves up and down, and erases whole lines. */
export function finalScreen(output: string): string {
  const lines: string[] = []
  let row = 0
  for (const part of output.replaceAll('\r', '').split(MOVEMENT)) {
    const count = Number(part.slice(2, -1) || 1)
    if (part === '\n') row++
    else if (!MOVEMENT.test(part)) lines[row] = (lines[row] ?? '') + part
    else if (part.endsWith('A')) row -= count
    else if (part.endsWith('B')) row += count
    else if (part.endsWith('2K')) lines[row] = ''
  }
  return `${Array.from(lines, (line = '') => line.trimEnd())
    .join('\n')
    .trim()}\n`
}

/** From here to the last line, the output is omitted, because the picture would be too tall. */
const OMITTED = /^\s*(Drill |Topology)/

// In pixels. Monospace fonts are at most 0.6 times as wide as high.
const [FONT, CHARACTER, LINE, MARGIN] = [13, 7.83, 17, 16]
const CLASSES: Readonly<Record<string, string>> = { 1: 'bold', 2: 'dim', 32: 'green', 33: 'yellow' }

/** The recorded screen as an SVG, shortened. */
export function runPicture(screen: string): string {
  const paragraphs = screen.trimEnd().split('\n\n')
  const cut = paragraphs.findIndex((paragraph) => OMITTED.test(stripVTControlCharacters(paragraph)))
  const shown = ['$ npm start', ...paragraphs.slice(0, cut), '  …', paragraphs.at(-1)]
  const lines = shown.join('\n\n').split('\n')
  const [width, height] = [Math.ceil(COLUMNS * CHARACTER), lines.length * LINE].map(
    (size) => size + 2 * MARGIN,
  )
  return html`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="ui-monospace,Menlo,Consolas,'DejaVu Sans Mono',monospace" font-size="${FONT}" fill="#e6edf3">
<title>A recorded run of npm start</title>
<style>.bold{font-weight:bold}.dim{fill:#9198a1}.green{fill:#3fb950}.yellow{fill:#d29922}</style>
<rect width="100%" height="100%" rx="8" fill="#0d1117"/>
${lines.map(lineOf)}</svg>
`.markup
}

/** The parts of a line that have one style each, with the column at which they start. */
function styledParts(line: string): { style: string | undefined; text: string; column: number }[] {
  const parts = []
  let style: string | undefined
  let column = 0
  // Splitting by a pattern with a group gives the texts and the codes between them in turn.
  for (const [index, piece] of line.split(STYLE).entries()) {
    if (index % 2) {
      style = CLASSES[piece]
      continue
    }
    parts.push({ style, text: piece, column })
    column += piece.length
  }
  return parts
}

/** Words that are separated by single spaces, such as a cell of a table. */
const CELL = /\S+( \S+)*/g

/** Each cell has its own position, so that tables stay aligned in any font. */
function lineOf(line: string, row: number): Markup {
  const spans = styledParts(line).flatMap(({ style, text, column }) =>
    [...text.matchAll(CELL)].map(({ 0: cell, index }) => {
      const x = MARGIN + (column + index) * CHARACTER
      return html`<tspan x="${x.toFixed(1)}"${style && html` class="${style}"`}>${cell}</tspan>`
    }),
  )
  return html`${spans.length > 0 && html`<text y="${MARGIN + FONT + row * LINE}">${spans}</text>\n`}`
}
