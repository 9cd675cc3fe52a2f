import { describe, expect, test } from '@jest/globals'
import { start } from '../../operations/running.ts'
import { invited, SIZE } from './invited.ts'

const OWN = `--machines own ${SIZE}`
const UP = `up site ${OWN} --checks api`

const warningsIn = ({ text }: { text: string }) =>
  text.split('\n').filter((line) => line.includes('erases RKE2'))

const site = (options = '') => invited(`${OWN} ${options}`.trim(), ['server-1'])

describe('a start on own machines warns of the default lifetime', () => {
  test.each([
    ['up', `${UP} --json`, /"warning".*--ttl 30d.*--protect/],
    ['the root action', `uses cluster site ${OWN} --checks api`, /^::warning.*ttl: 30d.*protect: true/],
    ['provision-nodes', `uses provision-nodes site ${OWN}`, /^::warning.*ttl: 30d.*protect: true/],
  ])('once, with the expiry and the way out: %s', async (_, line, advice) => {
    const { ok, wait } = await site()
    // The lifetime counts from the invitation.
    await wait('1h')
    const result = await ok(line)
    expect(result.outputs['expires-at']).toMatch(/^2027-01-04T13:00/)
    expect(warningsIn(result)).toEqual([
      expect.stringContaining(`first sweep after ${result.outputs['expires-at']}`),
    ])
    expect(warningsIn(result)[0]).toMatch(advice)
  })

  test('before it changes a machine', async () => {
    const { run, disks } = await site()
    const result = await run(UP, { signal: 'SIGKILL', at: /^SendCommand/ })
    expect(warningsIn(result)).toHaveLength(1)
    expect(disks()[0].installed).toBeFalsy()
  })

  test('with the time from which a sweep does erase it', async () => {
    const { ok, wait, disks } = await site()
    expect(warningsIn(await ok(UP))[0]).toContain('2027-01-04T13:00')
    await wait('230m')
    await ok('sweep')
    expect(disks()[0].installed).toBeTruthy()
    await wait('15m')
    await ok('sweep')
    expect(disks()[0].installed).toBeFalsy()
  })

  test('with the later time if the run has to extend the expiry', async () => {
    const { ok, wait } = await site()
    await wait('238m')
    expect(warningsIn(await ok(UP))).toEqual([expect.stringContaining('2027-01-04T13:08')])
  })

  test('in plan, and in a second run, which leaves the expiry as it is', async () => {
    const { ok, run, wait } = await site()
    const warnings = warningsIn(await run(`plan site ${OWN}`))
    expect(warnings).toHaveLength(1)
    await ok(UP)
    await wait('2h')
    expect(warningsIn(await ok('up site --checks api'))).toEqual([
      expect.stringContaining('2027-01-04T13:00'),
    ])
  })

  test.each(['--teardown on-failure', '--protect=false'])('with %s, which keeps it', async (option) => {
    const { ok } = await site()
    expect(warningsIn(await ok(`${UP} ${option}`))).toHaveLength(1)
  })

  test('in provision-nodes, which ignores teardown in config', async () => {
    const { ok } = await site()
    const result = await ok(`uses provision-nodes site ${OWN} --config {"teardown":"always"}`)
    expect(warningsIn(result)).toHaveLength(1)
  })

  test('in a restore, because the invitation has set the lifetime', async () => {
    const { ok, joinOwn } = await site('--ttl 30d')
    await ok(UP)
    await ok('backup site --backup-to s3://acme')
    await ok('down site')
    await ok(`invite site ${OWN}`)
    await joinOwn('server-2')
    expect(warningsIn(await ok(`${UP} --restore-from s3://acme/site --isolate=false`))).toHaveLength(1)
  })
})

describe('there is no such warning', () => {
  test.each([
    '--ttl 4h',
    '--protect',
    '--config {"ttl":"4h"}',
    '--config {"protect":true}',
    '--teardown always',
  ])('with %s', async (option) => {
    const { ok } = await site()
    expect(warningsIn(await ok(`${UP} ${option}`))).toEqual([])
  })

  test.each(['1h', '30d'])('after an invitation with a ttl of %s', async (ttl) => {
    const { ok } = await site(`--ttl ${ttl}`)
    expect(warningsIn(await ok(UP))).toEqual([])
  })

  test.each(['--ttl 30d', '--protect'])('in the run after one with %s', async (option) => {
    const { ok } = await site()
    await ok(`${UP} ${option}`)
    expect(warningsIn(await ok('up site --checks api'))).toEqual([])
  })

  test.each([
    ['hold-until', '2027-03-01'],
    ['hold-until', 'next week'],
    ['expires-at', '2027-03-01'],
  ])('if the tag %s says %s', async (key, value) => {
    const { ok, call } = await site()
    await ok(UP)
    await call('ssm', 'AddTagsToResource', {
      ResourceType: 'Parameter',
      ResourceId: '/rke2-action/site/token',
      Tags: [{ Key: `rke2-action:${key}`, Value: value }],
    })
    expect(warningsIn(await ok('up site --checks api'))).toEqual([])
  })

  test('on EC2', async () => {
    const { ok } = await start()
    expect(warningsIn(await ok(`up shop ${SIZE} --checks api`))).toEqual([])
  })
})
