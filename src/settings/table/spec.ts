import * as z from 'zod'
import { isRke2Key } from '../../decisions/rke2/rke2-settings.ts'
import { didYouMean } from '../../decisions/values/did-you-mean.ts'
import type { ScalarReader } from '../../decisions/values/read-yaml.ts'
import { expressionFault } from '../../decisions/values/unevaluated-expression.ts'
import { type YamlObject, yamlObject } from '../../decisions/values/yaml-object.ts'
import { unsetByNone, withoutNone } from '../../runtime/inputs.ts'
import { agentsBesideGroups } from '../resolve/group-changes.ts'
import { moveRke2Settings } from '../validate/move-rke2-settings.ts'
import { validateCombinations } from '../validate/setting-combinations.ts'
import { agentsIn } from '../values/agent-groups.ts'
import { hostPortsOf, nodePortOf } from '../values/exposed-ports.ts'
import { findEntry, type RunInputName } from './inputs.ts'
import { allSettings, type InputError, type Settings, settings } from './settings.ts'
import { type ChosenMachines, chosenMachines, defaultCounts } from './topology.ts'

type CamelCase<Name extends string> = Name extends `${infer Head}-${infer Tail}`
  ? `${Head}${Capitalize<CamelCase<Tail>>}`
  : Name

/** Settings whose defaults depend on the topology, and the two halves of `expose`. */
interface Chosen extends ChosenMachines {
  readonly servers: number
  readonly agents: number
  readonly wireguard: boolean
  readonly expose: readonly number[]
  readonly 'host-ports': Readonly<Record<number, number>>
}
type Complete = Omit<Settings, keyof Chosen> & Chosen

/** All settings, validated and with defaults. Durations are in seconds, `volumeSize` in GiB. */
export type ClusterSpec = Readonly<{ [Key in keyof Complete as CamelCase<Key>]: Complete[Key] }>

/** The settings that belong to one run, and so are final without a look at the cluster. */
export type RunSettings = Pick<ClusterSpec, CamelCase<Exclude<RunInputName, 'config'>>>

/** For editors, which would not know that word. */
const withNone = (schema: z.ZodType) =>
  unsetByNone.get(schema) ? z.union([schema, z.literal('none')]).describe(schema.description ?? '') : schema

/** The schema of a `config` file: the same keys as the inputs. An unknown key is an error. */
export const clusterConfig = z.strictObject(
  Object.fromEntries(Object.entries(settings).map(([key, schema]) => [key, withNone(schema).optional()])),
)

type SpecValues = Readonly<Record<string, unknown>>

/**
 * The spec from an action's inputs and a config file.
 * @param given only what the user has set, without defaults
 * @returns also `chosen`: the settings without the defaults for those that are missing, and the keys of the file that inputs override
 */
export function clusterSpec(
  given: SpecValues,
  configText?: string,
): { spec: ClusterSpec; chosen: Partial<Settings>; overridden: string[] } | { faults: InputError[] } {
  const { valid, faults, overridden } = validateSettings(given, configText)
  return faults.length ? { faults } : { spec: specOf(valid), chosen: valid, overridden }
}

/** Fills in the defaults of valid settings. */
export const specOf = (valid: Partial<Settings>): ClusterSpec =>
  camelCased(withoutUselessTaints(withAgentCount(withChoices({ ...defaults(), ...valid } as Settings))))

/**
 * Merges inputs and config. An input wins, also if it equals its default. Returns the valid settings, and what is wrong with the config or with combinations of settings.
 * @param invalid inputs that are already reported as invalid: they may be missing in `given`
 * @param assumed values to validate combinations with, where neither the inputs nor the config set one
 */
export function validateSettings(
  given: SpecValues,
  configText?: string,
  { invalid = new Set(), assumed = {} }: { invalid?: ReadonlySet<string>; assumed?: SpecValues } = {},
): { valid: Partial<Settings>; faults: InputError[]; overridden: string[] } {
  const config = readConfig(configText ?? '')
  // Without the file, combinations of settings can't be validated.
  if ('fault' in config)
    return { valid: {}, faults: [{ input: 'config', message: config.fault }], overridden: [] }
  const validIn = (values: SpecValues): SpecValues =>
    Object.fromEntries(
      Object.entries(values).filter(
        ([key, value]) =>
          Object.hasOwn(settings, key) &&
          (value !== undefined || findEntry(key)?.unset === 'none') &&
          !invalid.has(key) &&
          !config.invalid.has(key),
      ),
    )
  const [inFile, typed] = [validIn(config.values), validIn(given)]
  const { moved, faults } = moveRke2Settings({ ...inFile, ...typed }, defaults())
  return {
    valid: moved,
    faults: [
      ...config.faults,
      ...faults,
      ...agentsBesideGroups(moved),
      ...validateCombinations({ ...validIn(assumed), ...moved }),
    ],
    overridden: Object.keys(inFile).filter(
      (key) => key in typed && JSON.stringify(typed[key]) !== JSON.stringify(inFile[key]),
    ),
  }
}

/** Fills in what depends on other settings. */
function withChoices(whole: Settings): Complete {
  const { servers, agents } = defaultCounts(whole)
  const chosen = chosenMachines(whole)
  return {
    ...whole,
    ...chosen,
    expose: whole.expose.map(nodePortOf),
    'host-ports': hostPortsOf(whole.expose),
    servers: whole.servers ?? servers,
    agents: whole.agents ?? agents,
    wireguard: whole.wireguard ?? chosen.mesh === 'none',
  }
}

let known: SpecValues | undefined
/** The defaults of all settings. Parsed once, as that takes as long as parsing all inputs. */
export function defaults(): SpecValues {
  known ??= allSettings.parse({ 'cluster-name': 'x' })
  return known
}

/** With node groups, `agents` is their total. */
const withAgentCount = (whole: Complete): Complete =>
  whole['node-groups'].length ? { ...whole, agents: agentsIn(whole['node-groups']) } : whole

/** Without agents, workloads must run on the servers, which therefore get no taints. An isolated cluster keeps the taints, because workloads must not run in it. */
const withoutUselessTaints = (whole: Complete): Complete =>
  whole.agents === 0 && !whole.isolate ? { ...whole, 'server-taints': [] } : whole

interface Config {
  /** As the file has them. */
  readonly written: YamlObject
  readonly values: SpecValues
  readonly invalid: ReadonlySet<string>
  readonly faults: readonly InputError[]
}

/** A mapping with another program's file means the same as that file. */
const configScalar: ScalarReader = (source, [key = '', ...path], document) => {
  const { readScalar } = findEntry(String(key)) ?? {}
  return readScalar && path.length ? readScalar(source, path, document) : source
}

/** Validates each setting of a config file by itself. */
export function readConfig(text: string): Config | { fault: string } {
  const yaml = yamlObject(text, configScalar)
  if ('fault' in yaml) return yaml
  const fault = foreignConfigFault(yaml.value)
  if (fault) return { fault }
  const values: Record<string, unknown> = {}
  const faults = Object.entries(yaml.value).flatMap(([key, value]) => {
    // Manifests may have templates of other programs.
    const message = key === 'manifests' ? undefined : expressionFault(value)
    if (message) return [{ input: `config: ${key}`, message, inConfig: [key] }]
    const read = readSetting(key, value)
    if ('value' in read) values[key] = read.value
    return 'faults' in read ? read.faults : []
  })
  return {
    written: yaml.value,
    values,
    invalid: new Set(Object.keys(yaml.value).filter((key) => !(key in values))),
    faults,
  }
}

const schemas = new Map<string, z.ZodType>(Object.entries(settings))

/** A setting in a config file. */
export function readSetting(key: string, value: unknown): { value: unknown } | { faults: InputError[] } {
  const schema = schemas.get(key)
  const unknown = () =>
    isRke2Key(key)
      ? `unknown key "${key}". This is an RKE2 setting, so put it under rke2-config`
      : `unknown key "${key}"${didYouMean(key, [...schemas.keys()])}`
  if (!schema) return { faults: [{ input: 'config', message: unknown(), inConfig: [key] }] }
  const parsed = schema.safeParse(withoutNone(schema, value))
  if (parsed.success) return { value: parsed.data }
  const faultOf = (issue: z.core.$ZodIssue): InputError => ({
    input: `config: ${[key, ...issue.path].join('.')}`,
    message: issue.message,
    // A schema whose message names the place itself has the path in `at`.
    inConfig: [key, ...((issue.code === 'custom' && issue.params?.['at']) || issue.path)],
  })
  return { faults: parsed.error.issues.map(faultOf) }
}

export const camelCase = (name: string): string =>
  name.replace(/-(\w)/g, (_match, letter: string) => letter.toUpperCase())

const camelCased = (values: Complete) =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [camelCase(key), value]),
  ) as unknown as ClusterSpec

/** Names what a `config` really is, if it is another program's file. The actions for kind have an input of the same name. */
function foreignConfigFault({ kind, apiVersion = '' }: YamlObject): string | undefined {
  if (typeof kind !== 'string') return undefined
  const group = String(apiVersion).split('/')[0] ?? ''
  const isKind = kind === 'Cluster' && ['', 'kind.x-k8s.io', 'kind.sigs.k8s.io'].includes(group)
  if (isKind || group === 'k3d.io')
    return `this is a configuration for ${isKind ? 'kind' : 'k3d'}. Use the inputs of rke2-action as keys, such as servers and agents: see docs/coming-from-kind.md`
  return `this is a manifest of the kind ${kind}. Use the inputs of rke2-action as keys, and pass Kubernetes objects as manifests`
}

export const isIsolated = ({ restoreFrom, isolate }: Pick<ClusterSpec, 'restoreFrom' | 'isolate'>): boolean =>
  restoreFrom !== undefined && isolate !== false
