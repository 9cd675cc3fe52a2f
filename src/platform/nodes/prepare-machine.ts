import { parse } from 'yaml'
import * as z from 'zod'

const relevant = z.object({
  profile: z.string().default(''),
  'etcd-snapshot-dir': z.coerce.string().default(''),
})

/** The settings of prepare-machine.sh for the text of a configuration of RKE2. */
export function preparationFor(config: string): Record<string, string> {
  const { profile, 'etcd-snapshot-dir': directory } = relevant.parse(parse(config, { version: '1.1' }) ?? {})
  // protect-kernel-defaults is both a setting of RKE2 and an argument of the kubelet.
  const protectsKernel = profile === 'cis' || /protect-kernel-defaults[:=] *true/.test(config)
  return { PROFILE: profile, PROTECT_KERNEL: String(protectsKernel), SNAPSHOT_DIR: directory }
}
