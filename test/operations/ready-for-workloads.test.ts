import { expect, test } from '@jest/globals'
import { ONE, start } from './running.ts'

test('on AWS, up waits for DNS', async () => {
  const { scripts } = await (await start()).ok(`up shop ${ONE} --profile quick`)
  expect(scripts.filter(({ name }) => name === 'await-system')).toMatchObject([
    { settings: { SCOPE: 'dns' } },
  ])
})

test.each(['up', 'plan'])('on AWS, %s refuses a port of this machine', async (command) => {
  const { exitCode, text, scripts } = await (await start()).run(`${command} shop --expose 8080:80`)
  expect(text).toContain('8080:80 only works with cloud: local')
  expect(exitCode).not.toBe(0)
  expect(scripts).toEqual([])
})
