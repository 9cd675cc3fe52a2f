const DOCSTRING = /(?<=^|:\n +)"""[\s\S]*?"""/g
const COMMENT = /^ *# .*/gm

/** Python without docstrings and comments, and with the same line numbers. */
export const withoutProse = (source: string): string =>
  source.replace(DOCSTRING, (text) => `''${text.replace(/./g, '')}`).replace(COMMENT, '')

const COMMENT_OR_HERE_DOCUMENT =
  /^ *# .*\n|(?<document>(?<!<)<<-? ?['"]?(?<end>\w+).*\n[\s\S]*?^\t*\k<end>$)/gm

/** A shell script without comments, as users' settings share the command. Those in a here-document belong to a file that it writes, and stay. */
export const withoutComments = (source: string): string =>
  source.replace(COMMENT_OR_HERE_DOCUMENT, '$<document>')
