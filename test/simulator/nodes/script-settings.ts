/** The settings that a script exports in its first lines. */
export function settingsOf(script: string): Record<string, string> {
  const lines = script.replace(/^#!.*\n/, '').matchAll(/export (\w+)='((?:[^']|'\\'')*)'\n/gy)
  return Object.fromEntries([...lines].map(([, name, value = '']) => [name, value.replaceAll(`'\\''`, `'`)]))
}

/** The script in a line of Run Command. */
export const scriptOf = (command: string): string =>
  Buffer.from(/printf %s (\S+)/.exec(command)?.[1] ?? '', 'base64').toString()

/** The settings that are empty though the script demands them, with `: "${NAME:?}"`. */
export const unsetIn = (script: string, settings: Record<string, string>): string[] =>
  [...script.matchAll(/^: ".*/gm)]
    .flatMap(([line]) => [...line.matchAll(/\$\{(\w+):\?\}/g)].map(([, name = '']) => name))
    .filter((name) => settings[name] === '')
