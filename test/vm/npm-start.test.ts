import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { bootGuest, CLONE, type Guest } from './guest.ts'
import { allowUserNamespaces, buildImage, hostState, typePassword } from './programs.ts'

let guest: Guest
beforeAll(async () => {
  guest = await bootGuest({ slowdown: 4 })
})
afterAll(() => guest.stop())

test('on a new laptop like Ubuntu’s, npm start asks once, and ends with a verified cluster deleted', async () => {
  await allowUserNamespaces(guest, false)
  await buildImage(guest, 'laptop')
  await guest.run('laptop', `cp -r ${CLONE} .`)
  const before = await hostState(guest)

  const command = 'cd rke2-action && npm start -- --servers 1 --agents 0 --images shop:pr --plain'
  const program = guest.start('laptop', command, { terminal: true })
  await typePassword(program)
  await program.waitFor(/Control plane: /)
  await guest.run('root', 'rm -rf /run/sudo/ts/*')
  const { code, output } = await program.ended

  if (code !== 0) throw new Error(`exit code ${code}:\n${output}`)
  expect(output).toMatch(/needs root to\n {2}- install nftables, .*\n {2}- create namespaces.*\n\[sudo\]/)
  expect(output.match(/\[sudo\]/g)).toHaveLength(1)
  expect(output).toMatch(/shop:pr \(\w+\) is on 1 node/)
  expect(output).toMatch(/Nothing of the cluster is left/)
  expect(output).toMatch(
    /The local cloud left no processes.*\n.* stay because other programs may use them:\s+kernel modules/,
  )
  expect(await hostState(guest)).toBe(before)
})
