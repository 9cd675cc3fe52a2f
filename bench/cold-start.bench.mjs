import { execFileSync, spawn } from 'node:child_process'
import { readdirSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { root } from '../bin/set-up.mjs'

export const title = 'cold start of an action until its first line; size of the bundle and of the repository'

/** Milliseconds from spawn to the first byte on stdout. Without inputs the first line is the error that lists them. */
const firstLine = (checkout) =>
  new Promise((resolve) => {
    const started = performance.now()
    const child = spawn(process.execPath, [join(checkout, 'dist/verify-ha/index.js')], {
      stdio: ['ignore', 'pipe', 'ignore'],
      env: { PATH: process.env.PATH, AWS_REGION: 'eu-west-1' },
    })
    child.stdout.once('data', () => {
      resolve(performance.now() - started)
      child.kill('SIGKILL')
    })
  })

/** Milliseconds from spawn to the first call to AWS: with valid inputs, the whole program is loaded by then. */
const firstCall = (checkout) =>
  new Promise((resolve) => {
    let started = 0
    const server = createServer(() => {
      resolve(performance.now() - started)
      child.kill('SIGKILL')
      server.close()
    })
    let child
    server.listen(0, '127.0.0.1', () => {
      started = performance.now()
      child = spawn(process.execPath, [join(checkout, 'dist/verify-ha/index.js')], {
        stdio: 'ignore',
        env: {
          PATH: process.env.PATH,
          'INPUT_CLUSTER-NAME': 'pr-42',
          AWS_REGION: 'eu-west-1',
          AWS_ACCESS_KEY_ID: 'invalid',
          AWS_SECRET_ACCESS_KEY: 'invalid',
          AWS_ENDPOINT_URL: `http://127.0.0.1:${server.address().port}`,
        },
      })
    })
  })

/** The shared bundle, and the chunks that are imported later. */
const programs = () => readdirSync(join(root, 'dist')).filter((file) => file.endsWith('index.js'))

const emptyNode = () => {
  const started = performance.now()
  execFileSync(process.execPath, ['-e', '0'], { env: { PATH: process.env.PATH } })
  return performance.now() - started
}

const megabytes = (bytes) => bytes / 1e6

/** `--runs N`; `--against DIRECTORY` of another checkout, whose runs alternate with those of this one. */
export async function measure(args) {
  const options = {
    runs: { type: 'string', default: '15' },
    against: { type: 'string' },
    json: { type: 'boolean' },
  }
  const { runs, against } = parseArgs({ args, options }).values
  const series = [root, against].filter(Boolean).map((checkout) => ({ checkout, line: [], call: [] }))
  const empty = []
  for (const { checkout } of series) await firstLine(checkout)
  for (let run = 0; run < Number(runs); run++) {
    empty.push(emptyNode())
    for (const { checkout, line, call } of run % 2 ? series.toReversed() : series) {
      line.push(await firstLine(checkout))
      call.push(await firstCall(checkout))
    }
  }
  const [{ line, call }, other] = series
  const ratio = (name, values, others) => ({
    name: `${name}, this checkout / the other`,
    unit: '×',
    values: values.map((value, run) => value / others[run]),
  })
  const archive = execFileSync('sh', ['-c', 'git archive HEAD | gzip -9 | wc -c'], {
    cwd: root,
    encoding: 'utf8',
  })
  return [
    { name: 'start to first line', unit: 'ms', values: line },
    { name: 'of which Node with an empty program', unit: 'ms', values: empty },
    { name: 'with valid inputs, to the first call to AWS', unit: 'ms', values: call },
    ...(other
      ? [
          { name: 'the other checkout, start to first line', unit: 'ms', values: other.line },
          { ...ratio('first line', line, other.line), target: 1 },
          ratio('first call', call, other.call),
        ]
      : []),
    {
      name: 'shared bundle',
      unit: 'MB',
      values: [megabytes(programs().reduce((sum, file) => sum + statSync(join(root, 'dist', file)).size, 0))],
    },
    { name: 'git archive | gzip', unit: 'MB', values: [megabytes(Number(archive))], target: 2.5 },
  ]
}
