import { type Given, NOT_GIVEN } from '../runtime/inputs.ts'
import type { Log } from '../runtime/log.ts'
import { inputNoun } from '../runtime/next-step.ts'
import { takeEmptyFiles, textOrFile } from '../runtime/read-text-file.ts'
import type { Requested } from './resolve/request.ts'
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
    isConfirmed: given['confirm'] === read.spec.clusterName,
    isUnnamed: given['isUnnamed'] === true,
  }
  return { spec: read.spec, requested }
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
