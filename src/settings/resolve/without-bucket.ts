import { type KnownSettings, UNKNOWN } from '../stored/kept-settings.ts'
import { RKE2_FILES } from '../validate/rke2-faults.ts'

/** A cluster's settings without RKE2's bucket, for a cluster that is created from it: RKE2 would delete the original's snapshots there to keep its own. */
export function withoutBucket(settings: KnownSettings): KnownSettings {
  const files = RKE2_FILES.filter((name) => settings[name] !== UNKNOWN).map((name) => [
    name,
    Object.fromEntries(Object.entries(settings[name] ?? {}).filter(([key]) => !key.startsWith('etcd-s3'))),
  ])
  return { ...settings, ...Object.fromEntries(files) }
}
