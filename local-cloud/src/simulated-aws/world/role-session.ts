import { type Credentials, newCredentials } from './instance-credentials.ts'
import type { World } from './world.ts'

/** A session of an assumed role. Its permissions are the role's at the time of each call. */
export interface RoleSession {
  roleName: string
  sessionName: string
  credentials: Credentials
}

/** `lifetimeMs` is not shortened by the world's speed. */
export function openSession(
  world: World,
  session: { roleName: string; sessionName: string; lifetimeMs: number },
): Credentials {
  const { lifetimeMs, ...who } = session
  const credentials = newCredentials(world.clock.now(), lifetimeMs)
  world.sessions.set(credentials.accessKeyId, { ...who, credentials })
  return credentials
}
