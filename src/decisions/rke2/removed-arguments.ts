import { LOCKED_GATES, REMOVED_GATES } from './feature-gates.ts'
import { kubeletFlagName, REMOVED_FLAGS } from './kubelet-flags.ts'
import { numbersOf } from './rke2-releases.ts'
import { type Rke2Settings, splitItems, withoutPlus } from './rke2-settings.ts'

/** The settings for programs with Kubernetes' own feature gates. */
const WITH_GATES = ['kubelet-arg', 'kube-apiserver-arg', 'kube-controller-manager-arg', 'kube-scheduler-arg']

/**
 * Arguments with which a program of this version exits at once: flags of the kubelet and feature gates that Kubernetes has removed, and gates
 * that it has locked. A name that is merely unknown is accepted.
 * @param version as far as it is known: v1.35.2+rke2r1, v1.35, stable
 */
export function removedArguments(settings: Rke2Settings, version: string): string[] {
  const { minor = 0 } = numbersOf(version)
  return Object.entries(settings).flatMap(([key, value]) => {
    const setting = withoutPlus(key)
    if (!WITH_GATES.includes(setting)) return []
    const given = [value].flat().map(String)
    const flags = setting === 'kubelet-arg' ? given.flatMap((one) => flagFault(one, minor)) : []
    // A program that emulates an older version has the locks of that version.
    const emulates = given.some((one) => /^(--)?emulated-version=/.test(one))
    const gates = given
      .flatMap((one) => splitItems(/^(?:--)?feature[-_]gates[+-]?=(.*)/.exec(one)?.[1] ?? ''))
      .flatMap((gate) => gateFault(gate.replace(/^kube:/, ''), minor, emulates))
    return [...flags, ...gates].map((fault) => `"${key}" has ${fault}`)
  })
}

/** The minor, up to `minor`, under which a table has this word. */
const minorWith = (table: Readonly<Record<number, string>>, word: string, minor: number) =>
  Object.entries(table).find(
    ([since, words]) => Number(since) <= minor && words.split(/\s+/).includes(word),
  )?.[0]

function flagFault(argument: string, minor: number): string[] {
  const name = kubeletFlagName(argument)
  const since = minorWith(REMOVED_FLAGS, name, minor)
  const remedy = name === 'pod-infra-container-image' ? 'use pause-image' : 'remove it'
  return since ? [`${name}, which was removed in v1.${since}: ${remedy}`] : []
}

function gateFault(gate: string, minor: number, emulates: boolean): string[] {
  const [name = '', value = ''] = gate.split('=').map((part) => part.trim())
  const removed = minorWith(REMOVED_GATES, name, minor)
  if (removed) return [`the feature gate ${name}, which was removed in v1.${removed}: remove it`]
  const opposite = { true: 'false', false: 'true' }[value.toLowerCase()]
  const locked = !emulates && minorWith(LOCKED_GATES, `${name}=${opposite}`, minor)
  return locked ? [`the feature gate ${name}, which is always ${opposite} from v1.${locked}: remove it`] : []
}
