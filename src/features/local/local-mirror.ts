import { currentAccount } from '../../platform/aws/account.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import type { KnownSettings } from '../../settings/stored/kept-settings.ts'
import { settingsError } from '../../settings/table/settings.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { addRelease } from './local-cloud-api.ts'
import { preinstallFaults } from './local-settings.ts'

const SOURCES = ['channel-url', 'artifact-url'] as const

/**
 * Points the inputs to the mirror of a local cloud that has a real RKE2.
 * @throws UserError if the release can't be had, or the inputs don't fit the way in which the local cloud was started
 */
export async function withLocalMirror<Inputs extends Parsed>(
  inputs: Inputs,
  { spec, chosen }: { spec: ClusterSpec; chosen: KnownSettings },
  { log, signal }: Pick<ActionIo, 'log' | 'signal'>,
): Promise<Inputs> {
  const { endpoint, local } = currentAccount()
  if (!endpoint || !local) return inputs
  const others = SOURCES.filter(
    (input) => ![undefined, local.sources[input], local.mirror[input]].includes(chosen[input] as string),
  )
  const faults = [
    ...others.map((input) => ({
      input,
      message:
        'the local cloud downloads all releases from the same source. Set this value when you start the local cloud',
    })),
    ...(local.isPreinstalled ? preinstallFaults(spec) : []),
  ]
  if (faults.length) throw settingsError(faults)
  const changed = Object.entries(local.mirror).filter(([input]) => input in inputs.given)
  const requested = chosen['rke2-version']
  if (typeof requested === 'string') {
    log.waiting(`RKE2 ${requested}`, 'its download, unless it is in the cache')
    changed.push(['rke2-version', await addRelease(endpoint, requested, signal)])
  }
  const values = Object.fromEntries(changed)
  return { ...inputs, ...values, given: { ...inputs.given, ...values } }
}
