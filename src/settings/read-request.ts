import { type Given, NOT_GIVEN } from '../runtime/inputs.ts'
import type { Log } from '../runtime/log.ts'
import { inputNoun } from '../runtime/next-step.ts'
import { isText, takeEmptyFiles, textOrFile } from '../runtime/read-text-file.ts'
import { configFileId } from './config-file-id.ts'
import type { Requested } from './resolve/request.ts'
import type { KnownSettings } from './stored/kept-settings.ts'
import { settingsError } from './table/settings.ts'
import { type ClusterSpec, clusterSpec, specOf, validateSettings } from './table/spec.ts'

/**
 * Reads the inputs and `config`, which is YAML or the path of a YAML file. `spec` has defaults for the rest; an existing cluster has its own values.
 * @throws UserError with all errors at once
 */
export function readRequest(inputs: Given, log?: Log): { spec: ClusterSpec; requested: Requested } {
  const { config, given, file } = splitConfig(inputs)
  const read =
    'fault' in file ? { faults: [{ input: 'config', message: file.fault }] } : clusterSpec(given, file.text)
  // The files of the inputs were read when those were parsed.
  if (log)
    for (const path of takeEmptyFiles())
      log.warning(`${path === config ? 'config: ' : 'the file '}${path} is empty, so it sets nothing`)
  if ('faults' in read) throw settingsError(read.faults)
  if (read.overridden.length)
    log?.notice(`${inputNoun()}s override these settings of config: ${read.overridden.join(', ')}`)
  const requested = {
    chosen: read.chosen,
    names: Object.keys(inputs),
    overridden: read.overridden,
    file:
      typeof config === 'string' && !isText(config) ? describeFile(config, given, read.chosen) : undefined,
    isConfirmed: given['confirm'] === read.spec.clusterName,
    isUnnamed: given['isUnnamed'] === true,
  }
  return { spec: read.spec, requested }
}

function describeFile(path: string, given: Given, chosen: KnownSettings): Requested['file'] {
  const typed = validateSettings(given).valid
  return { id: configFileId(path), keys: Object.keys(chosen).filter((name) => !(name in typed)) }
}

/** What the inputs and `config` ask for, to announce it. It leaves invalid settings out, which the run then reports. */
export function previewSpec(inputs: Given): ClusterSpec {
  const { given, file } = splitConfig(inputs)
  return specOf(validateSettings(given, 'text' in file ? file.text : undefined).valid)
}

function splitConfig(inputs: Given) {
  const { config, ...given } = Object.fromEntries(
    Object.entries(inputs).filter(([, value]) => value !== NOT_GIVEN),
  )
  return { config, given, file: typeof config === 'string' ? textOrFile(config) : { text: undefined } }
}
