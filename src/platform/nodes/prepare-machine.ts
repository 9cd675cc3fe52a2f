import * as z from 'zod'
import { yamlObject } from '../../decisions/values/yaml-object.ts'

const relevant = z.object({
  profile: z.string().default(''),
  'etcd-snapshot-dir': z.coerce.string().default(''),
})

/** The settings of prepare-machine.sh for the text of a configuration of RKE2. */
export function preparationFor(config: string): Record<string, string> {
  const read = yamlObject(config)
  if ('fault' in read) throw new Error(`the configuration of RKE2 ${read.fault}`)
  const { profile, 'etcd-snapshot-dir': directory } = relevant.parse(read.value)
  // protect-kernel-defaults is both a setting of RKE2 and an argument of the kubelet.
  const protectsKernel = profile === 'cis' || /protect-kernel-defaults[:=] *true/.test(config)
  return { PROFILE: profile, PROTECT_KERNEL: String(protectsKernel), SNAPSHOT_DIR: directory }
}
