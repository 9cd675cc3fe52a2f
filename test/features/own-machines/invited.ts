import { expect } from '@jest/globals'
import { start } from '../../operations/running.ts'

export const SIZE = '--servers 1 --agents 0'
export const KEY = '/edge/key'

/** An invited cluster `site`. Its machines are named after their role, and have joined. */
export async function invited(options: string, hostnames: string[], software = []) {
  const played = await start()
  await played.call('ssm', 'PutParameter', { Name: KEY, Value: 'key', Type: 'SecureString' })
  await played.ok(`invite site ${options}`)
  const joinOwn = async (hostname: string) =>
    expect(await played.joinOwn({ cluster: 'site', role: hostname.split('-')[0], hostname, software })).toBe(
      true,
    )
  for (const hostname of hostnames) await joinOwn(hostname)
  const disks = () => Object.values(played.account.fleet.machines).map(({ disk }) => disk)
  return { ...played, joinOwn, disks }
}
