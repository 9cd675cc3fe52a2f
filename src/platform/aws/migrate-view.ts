import type { ClusterView } from '../../decisions/state/cluster-view.ts'
import { mayHaveDefaultExpiry, withoutDefaultExpiry } from '../../migrations/default-ttl.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import type { AwsClients } from './clients.ts'
import { readSettings } from './settings.ts'

/** The view with an expiry that somebody chose, or none. Never throws: a cluster whose settings can't be read, as by a sweep's role, stays. */
export async function migrateView(aws: AwsClients, view: ClusterView): Promise<ClusterView> {
  if (!mayHaveDefaultExpiry(view)) return view
  const text = await readSettings(aws.ssm, view.name).catch(() => undefined)
  return withoutDefaultExpiry(view, parseSettings(text ?? '{}'))
}
