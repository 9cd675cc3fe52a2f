const toPattern = (line: string) =>
  new RegExp(
    line
      .trim()
      .replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')
      .replaceAll(/\s*…\s*/g, '.*')
      .replaceAll(/\s+/g, '\\s+')
      .replaceAll(/(?<!\\)\w*\d(?:\w|\\\.\d)*/g, '[\\w.]+'),
  )

/** The lines of output on a page that a run has not printed. `…` stands for any text, and a word with a digit for any other. */
export const missingLines = (shown: string, printed: string): string[] =>
  shown.split('\n').filter((line) => !toPattern(line).test(printed))
