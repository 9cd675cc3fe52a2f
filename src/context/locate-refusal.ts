import { findSuspects } from '../decisions/failures/suspects.ts'
import { isDocument, listUserSettings, type SettingSource } from '../decisions/failures/user-settings.ts'
import { isObject, yamlObject } from '../decisions/values/yaml-object.ts'
import type { Env } from '../platform/github/job-store.ts'
import { type InputError, type Place, UserError } from '../runtime/errors.ts'
import { isText, textOrFile } from '../runtime/read-text-file.ts'
import { fileInCheckout, openSettings } from './settings-source.ts'
import { originalConfig } from './user-settings.ts'

type RefusalPath = readonly (string | number)[]

/**
 * The same error, with the line of each setting of `config` that it refuses: in its message, and to annotate.
 * @param typed the inputs as they were given. They override the keys of `config`
 */
export function locateRefusal(error: unknown, typed: Readonly<Record<string, string>>, env: Env): unknown {
  const config = originalConfig(typed['config']?.trim() ?? '', env)
  if (!(config && error instanceof UserError) || error.places.length) return error
  const locate = locatorOf(config, (name) => Boolean(typed[name]?.trim()), env['GITHUB_WORKSPACE'])
  const found = faultsOf(error).flatMap((fault) => {
    const location = locate(fault)
    return location ? { ...location, text: `${fault.input}: ${fault.message}` } : []
  })
  if (!found.length) return error
  const withLine = (line: string) => `${line}${found.find(({ text }) => text === line.trim())?.suffix ?? ''}`
  const { code, hint, brief, cause } = error
  return new UserError(error.message.split('\n').map(withLine).join('\n'), {
    ...{ code, hint, brief, cause },
    places: found.flatMap(({ place, text }) => (place ? { ...place, fault: text } : [])),
  })
}

/** The faults of an error. One about a single setting, such as an instance type that AWS lacks, lists none but begins with its name. */
function faultsOf({ faults, message }: UserError): readonly InputError[] {
  const [, input, rest = ''] = /^([a-z\d-]+): (.*)/.exec(message) ?? []
  return faults.length || !input ? faults : [{ input, message: rest }]
}

type Locate = (fault: InputError) => { place: Place | undefined; suffix: string } | undefined

function locatorOf(
  config: string,
  isTyped: (name: string) => boolean,
  workspace: string | undefined,
): Locate {
  const file = textOrFile(config)
  const read = 'fault' in file ? undefined : yamlObject(file.text)
  if (!read) return () => undefined
  if ('fault' in read) {
    const name = isText(config) ? undefined : fileInCheckout(config, workspace)
    const place = name && read.line ? { key: 'config', file: name, line: read.line } : undefined
    // The message of a syntax error has its line.
    return ({ input }) => (input === 'config' ? { place, suffix: '' } : undefined)
  }
  const document = read.documents.findIndex(({ value }) => value !== null)
  const source = openSettings(config, workspace)[document]
  return (fault) => {
    const path = pathOf(fault, Object.keys(read.value), isTyped)
    if (!(path && source)) return undefined
    const place = placeInside(source, path, fault.message) ?? source.placeOf(path)
    if (!place) return { place: undefined, suffix: ` (line ${read.lineOf(path, document)} of config)` }
    return { place: { ...place, key: path.join('.') }, suffix: ` (${place.file}:${place.line})` }
  }
}

/** Where in `config` a fault is. A rule across settings may blame one that was left at its default, and then names the other. */
function pathOf(
  { input, message, inConfig }: InputError,
  keys: readonly string[],
  isTyped: (name: string) => boolean,
): RefusalPath | undefined {
  if (inConfig) return inConfig
  const [name = ''] = input.split('.')
  if (isTyped(name)) return undefined
  const key = [name, ...message.split(/[^\w-]+/)].find((word) => keys.includes(word) && !isTyped(word))
  return key === undefined ? undefined : [key]
}

/** The line within another program's document, which may be a file of its own. Faults of these quote their key. */
function placeInside(config: SettingSource, [key = '']: RefusalPath, message: string) {
  const name = String(key)
  if (!isDocument(name)) return undefined
  const [inner] = config.open([name], Object(config.value)[name])
  const [, quoted = ''] = /"([^"]+)"/.exec(message) ?? []
  const path = [[quoted], quoted.split('.')].find((one) => hasPath(inner?.value, one))
  if (path) return inner?.placeOf(path)
  return findSuspects(listUserSettings(config)[name] ?? [], { concerns: [], evidence: message })[0]?.place
}

const hasPath = (value: unknown, [key, ...rest]: readonly string[]): boolean =>
  key === undefined || (isObject(value) && Object.hasOwn(value, key) && hasPath(value[key], rest))
