import { expect, test } from '@jest/globals'
import { deleteOwnInstanceProfile } from '../../../src/platform/aws/own-instance-profile.ts'
import { skipWaits } from '../../simulator/skip-waits.ts'

/** What is deleted if IAM shows the role and the profile with the tags of these clusters, or doesn't show them. */
async function deletedWith(shown: { role?: string; profile?: string }) {
  const deleted: string[] = []
  const entity = (Value) => {
    if (!Value) throw Object.assign(new Error('not found'), { name: 'NoSuchEntity' })
    return { Tags: [{ Key: 'rke2-action:cluster', Value }] }
  }
  const send = async ({ constructor: { name } }) => {
    if (name === 'GetRoleCommand') return { Role: entity(shown.role) }
    if (name === 'GetInstanceProfileCommand') return { InstanceProfile: entity(shown.profile) }
    return deleted.push(...(/^Delete(Role|InstanceProfile)Command$/.exec(name)?.slice(1) ?? []))
  }
  await deleteOwnInstanceProfile({ send } as never, 'rke2-shop-eu-west-1', 'shop')
  return deleted
}

test.each([{ role: 'shop' }, { profile: 'shop' }, {}])(
  'what IAM doesn’t show yet is deleted too: %j',
  async (shown) => {
    expect(await deletedWith(shown)).toEqual(['InstanceProfile', 'Role'])
  },
)

test('what has the tag of another cluster stays', async () => {
  expect(await deletedWith({ role: 'other', profile: 'other' })).toEqual([])
  expect(await deletedWith({ role: 'shop', profile: 'other' })).toEqual(['Role'])
})

test('a denial counts as deleted only once IAM no longer shows the role', async () => {
  skipWaits()
  const shownFor = (looks: number) => {
    let left = looks
    const send = async ({ constructor: { name } }) => {
      if (name === 'GetRoleCommand' && left-- > 0)
        return { Role: { Tags: [{ Key: 'rke2-action:cluster', Value: 'shop' }] } }
      throw Object.assign(new Error('refused'), {
        name: name.startsWith('Get') ? 'NoSuchEntity' : 'AccessDenied',
      })
    }
    return deleteOwnInstanceProfile({ send } as never, 'rke2-shop-eu-west-1', 'shop')
  }
  expect(await shownFor(3)).toBe(true)
  await expect(shownFor(Infinity)).rejects.toThrow('refused')
})
