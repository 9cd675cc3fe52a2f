/** Arguments as a person types them into a shell. */
export const shellWords = (args: readonly string[]): string =>
  args.map((arg) => (/^[\w./:@+=,-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", `'\\''`)}'`)).join(' ')

/** Advice for a user whom sudo can't ask. sudo's own PATH lacks a Node.js from nvm and the like. */
export const asRootHint = (command: string): string =>
  `Run it in a terminal, as a user who may use sudo. Or run it as root:\n  sudo env "PATH=$PATH" ${command}`
