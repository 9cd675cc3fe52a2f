import { statSync } from 'node:fs'
import { isAbsolute, join, relative, resolve } from 'node:path'
import type { SettingSource, UserSetting } from '../decisions/failures/user-settings.ts'
import { readYaml, type YamlPath } from '../decisions/values/read-yaml.ts'
import { attempt } from '../runtime/attempt.ts'
import { isText } from '../runtime/read-text-file.ts'
import { textFiles } from '../runtime/text-files.ts'

type SettingPlace = UserSetting['place']

/** A path relative to the checkout; undefined if it is outside. */
export function fileInCheckout(path: string, workspace: string | undefined): string | undefined {
  const file = workspace && relative(workspace, resolve(path))
  return file && !file.startsWith('../') && !isAbsolute(file) ? file : undefined
}

/**
 * The documents of a setting, which know their lines. A setting that can't be read has none.
 * @param given YAML, the path of a file or a directory, or values that are parsed already
 * @param workspace the checkout, to which GitHub's annotations are relative. Files outside of it have no places
 */
export function openSettings(given: unknown, workspace: string | undefined): SettingSource[] {
  function fromValue(
    value: unknown,
    placeOf: SettingSource['placeOf'],
    isBlock: (path: YamlPath) => boolean,
  ): SettingSource {
    const open: SettingSource['open'] = (path, inner) => {
      if (typeof inner !== 'string')
        return [
          fromValue(
            inner,
            (rest) => placeOf([...path, ...rest]),
            (rest) => isBlock([...path, ...rest]),
          ),
        ]
      if (!isText(inner)) return fromFiles(inner)
      const start = placeOf(path)
      // Only a literal block keeps its lines.
      return fromText(inner, (line) => start && { ...start, line: start.line + (isBlock(path) ? line : 0) })
    }
    return { value, placeOf, open }
  }

  function fromText(text: string, placeAt: (line: number) => SettingPlace): SettingSource[] {
    const read = readYaml(text)
    if ('fault' in read) return []
    const lines = text.split('\n')
    return read.documents.map(({ value, line }, document) => {
      const lineOf = (path: YamlPath) => read.lineOf(path, document) ?? line
      const isBlock = (path: YamlPath) => /\|[-+\d]*\s*(#.*)?$/.test(lines[lineOf(path) - 1] ?? '')
      return fromValue(value, (path) => placeAt(lineOf(path)), isBlock)
    })
  }

  function fromFiles(path: string): SettingSource[] {
    const read = attempt(() => textFiles(path, { name: '', ending: /\.(ya?ml|json)$/ }))
    if (!read || 'fault' in read) return []
    const isDirectory = attempt(() => statSync(path).isDirectory())
    return Object.entries(read.files).flatMap(([name, text]) => {
      const file = fileInCheckout(isDirectory ? join(path, name) : path, workspace)
      return fromText(text, (line) => (file ? { file, line } : undefined))
    })
  }

  return fromValue(
    undefined,
    () => undefined,
    () => false,
  ).open([], given)
}
