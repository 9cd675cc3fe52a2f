import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { expect, jest, test } from '@jest/globals'
import { deployCommand } from '../../../src/features/setup/instructions.ts'
import { directory, FILE, setup, stack } from './call-setup.ts'

test.each([
  ['git@github.com:Acme/Shop.git', {}, 'Acme/Shop'],
  ['https://me:secret@github.com/acme/Shop/', {}, 'acme/Shop'],
  [
    'ssh://git@gitlab.com:22/Acme/Web/shop.git',
    { repository: 'acme/web/shop', gitlab: 'gitlab.com' },
    'Acme/Web/shop',
  ],
  ['https://github.com/acme/shop.git', {}, undefined],
  ['https://github.com/NotAcme/Shop.git', {}, undefined],
  ['https://gitlab.com/Acme/Shop.git', {}, undefined],
])('in a clone of %s, it warns only if the name differs in case', async (url, values, spelling) => {
  execFileSync('git', ['init', '--quiet'], { stdio: 'ignore' })
  execFileSync('git', ['remote', 'add', 'origin', url])
  const write = jest.spyOn(process.stderr, 'write').mockImplementation(() => true)
  await setup(values)
  const warning = write.mock.calls.join('')
  write.mockRestore()
  expect(/remote is (\S+), but/.exec(warning)?.[1]).toBe(spelling)
  expect(warning).not.toContain('secret')
})

test.each([
  ['no provider', 'echo', 'exit 9', ''],
  [
    'a provider of another issuer',
    'echo "OPENIDCONNECTPROVIDERLIST arn:aws:iam::1:oidc-provider/gitlab.com"',
    'echo None',
    '',
  ],
  ['a foreign provider', 'echo "$PROVIDER"', 'echo None', 'None'],
  ['its own provider', 'echo "$PROVIDER"', `echo ${stack}`, stack],
  ['a call that fails', 'echo "$PROVIDER"', 'exit 254', ''],
])('the deploy command with %s', (_, list, get, owner) => {
  const aws = `#!/bin/sh\ncase $2 in list-*) ${list};; get-*) ${get};; deploy) printf '%s\\n' "$@";; esac\n`
  writeFileSync('aws', aws, { mode: 0o755 })
  const PROVIDER =
    'OPENIDCONNECTPROVIDERLIST\tarn:aws:iam::1:oidc-provider/token.actions.githubusercontent.com'
  const env = { PATH: `${directory}:${process.env['PATH']}`, PROVIDER }
  const command = deployCommand({ path: 'acme/shop', file: FILE })
  expect(execFileSync('sh', ['-c', command], { env, encoding: 'utf8' })).toMatch(
    new RegExp(`\nProviderOwner=${owner}\n$`),
  )
})
