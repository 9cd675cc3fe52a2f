import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const LICENSE_FILE = /^(licen[cs]e|copying|notice)\b/i
const RULE = `\n\n${'-'.repeat(80)}\n`

/** The folder of a module's package. Our own modules have one only if they contain data with a license. */
function licensedFolder(module) {
  const [, folder] = /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(module) ?? []
  return folder ?? (existsSync(join(dirname(module), 'NOTICE')) ? dirname(module) : undefined)
}

const firstLine = (text) => text.split('\n', 1)[0].trim()

function readPackage(folder) {
  const files = readdirSync(folder).filter((name) => LICENSE_FILE.test(name))
  const texts = files.sort().map((name) => readFileSync(join(folder, name), 'utf8').trim())
  const manifest = join(folder, 'package.json')
  if (!existsSync(manifest)) return { name: folder, license: firstLine(texts[0]), text: texts.join('\n\n') }
  const { name, version, license, author } = JSON.parse(readFileSync(manifest, 'utf8'))
  // Some packages don't include the text of their license.
  const text = texts.join('\n\n') || `${license}, by ${author?.name ?? author ?? 'its authors'}`
  return { name: `${name}@${version}`, license, text }
}

/**
 * The licenses of all bundled packages: first the packages by name, then each text once.
 * @param {Iterable<string>} modules the bundled modules, as paths relative to the repository's root
 */
export function licenseNotices(modules) {
  const folders = new Set([...modules].map(licensedFolder).filter(Boolean))
  const packages = new Map([...folders].map(readPackage).map((one) => [one.name, one]))
  const sorted = [...packages.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  const texts = new Map()
  for (const { name, text } of sorted) texts.set(text, [...(texts.get(text) ?? []), name])
  return [
    `dist/ has code or data of these packages in it, each under its own license:\n\n${sorted.map(({ name, license }) => `  ${name} (${license})`).join('\n')}`,
    ...[...texts].map(([text, names]) => `${names.join('\n')}\n\n${text}`),
  ]
    .join(RULE)
    .concat('\n')
}
