import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { balancerScript } from '../../../../src/actions/verify-ha/checks/probes/balancer-script.ts'
import { findDrill } from '../../../../src/features/drills/writer-scripts.ts'
import { awaitBalancer, checkSide } from '../../../../src/features/own-machines/pair-scripts.ts'
import { checkSettings } from '../../../../src/features/upgrade/upgrade-scripts.ts'
import { defineScript } from '../../../../src/platform/nodes/define-script.ts'
import { ready } from '../../../../src/platform/nodes/scripts.ts'
import { runScript } from '../../../actions/verify-ha/checks/run-script.ts'

const TEXT = 'say "grüß" & 100%s \\n\\'
const PRINT = `printf '%s\\n' '${TEXT}'`

/** The answer of a script that finds these files. Their paths may use the variables of the prelude. */
async function answerOf(script, { files = {}, programs = {} } = {}) {
  const writes = Object.entries(files).map(
    ([path, text]) => `mkdir -p "$(dirname "${path}")"\nprintf %s '${text}' >"${path}"`,
  )
  return (await runScript({ ...script, body: [...writes, script.body].join('\n') }, programs)).answer
}

test.each([
  ['no lines', '', []],
  ['quotes and backslashes', `${TEXT}\n\n b `, [TEXT, ' b ']],
  ['control characters', 'a\t\x1bb\r', ['ab']],
])('json_lines handles %s', async (_, INPUT, lines) => {
  const body = 'source lib/json.sh\nanswer "$(json_lines <<<"$INPUT")"'
  const script = defineScript({ name: 'lines', body, settings: { INPUT }, answer: z.unknown() })
  expect(await answerOf(script)).toEqual(lines)
})

test('drill-find escapes the id of the run', async () => {
  const files = { '$OWN_DATA/drill/run': TEXT, '$OWN_DATA/drill/pid': '1' }
  expect(await answerOf(findDrill(), { files })).toMatchObject({ run: TEXT, stopped: false })
})

test('drill-find answers while the holder is being written', async () => {
  const files = { '$OWN_DATA/drill/holder': '' }
  expect(await answerOf(findDrill(), { files })).toMatchObject({ run: '', holder: null })
})

test('check-settings shows a value as the file has it', async () => {
  const files = { '$CONFIG_FILE.d/50.yaml': `debug: ${TEXT}\n` }
  const { faults } = await answerOf(checkSettings('debug: true\n'), { files })
  expect(faults).toEqual([expect.stringContaining(`sets debug: ${TEXT}, and`)])
})

test('check-settings reports at most 8 faults of 200 characters', async () => {
  const files = { '$CONFIG_FILE.d/50.yaml': `debug: ${'x'.repeat(300)}\n`.repeat(10) }
  const { faults } = await answerOf(checkSettings('debug: true\n'), { files })
  expect(faults.map(({ length }) => length)).toEqual(Array(8).fill(200))
})

test('ready escapes the names of the OS and the kernel', async () => {
  const body = ready().body.replace('/etc/os-release', '"$OWN_DATA/os-release"')
  const script = { ...ready(), body, settings: { AWS_SSM_INSTANCE_ID: 'i-1' } }
  const files = { '$OWN_DATA/os-release': 'PRETTY_NAME="Shop \\"One\\"\t"' }
  const programs = { uname: `if [ "$1" = -r ]; then ${PRINT}; else echo x86_64; fi` }
  expect(await answerOf(script, { files, programs })).toMatchObject({ os: 'Shop "One"', kernel: TEXT })
})

test('await-balancer returns the error of curl unchanged', async () => {
  const programs = { curl: `${PRINT}; exit 1` }
  expect(await answerOf(awaitBalancer('127.0.0.1', 0), { programs })).toEqual({ error: TEXT })
})

test('check-balancer escapes the host name and the error of curl', async () => {
  const balancer = { dnsName: 'localhost', addresses: ['127.0.0.1'] }
  const script = balancerScript(balancer, { servers: 1, connections: 1 })
  const programs = { hostname: PRINT, curl: `printf 000; ${PRINT} >&2`, openssl: ':' }
  expect(await answerOf(script, { programs })).toMatchObject({ from: TEXT, addresses: [{ error: TEXT }] })
})

test.each([
  [{}, []],
  [{ '$OWN_DATA/balancer/nginx.conf': ' server a:6443 down;\n server b:6443 down;\n' }, ['a', 'b']],
])('check-side lists the servers of nginx: %j', async (files, servers) => {
  const programs = { ip: ':', systemctl: '[[ $2 = *nginx ]] && echo active' }
  const answer = await answerOf(checkSide('127.0.0.1'), { files, programs })
  expect(answer).toEqual({ nginx: true, keepalived: false, active: false, servers })
})
