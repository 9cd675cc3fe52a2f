import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import * as z from 'zod'
import { type ApiClient, createApiClient, isStatus } from '../kubernetes/api-client.ts'
import { find, type ObjectList } from '../kubernetes/resources.ts'
import { sleep, stretch } from '../timing.ts'
import { type ConformanceTest, selectTests, summary, type TestContext, type TestResult } from './suite.ts'
import { blockingTaints, nonBlockingTaints } from './taints.ts'
import { tests } from './tests.ts'

// Inside a pod the API is the first address of the service range.
const API = 'https://10.43.0.1:443'
const credentials = z.union([
  z.object({ ca: z.string(), token: z.string() }),
  z.object({ ca: z.string(), certificate: z.string(), key: z.string() }),
])
const POLL_MS = 100
const EVENTUALLY_SECONDS = 60

/** Runs the tests selected by E2E_FOCUS and E2E_SKIP, prints output like ginkgo's, and returns the exit code. */
export async function runSuite(env: Readonly<Record<string, string | undefined>>): Promise<number> {
  const credentialsFile = env['CONFORMANCE_CREDENTIALS']
  if (!credentialsFile) throw new Error('CONFORMANCE_CREDENTIALS is not set')
  const identity = credentials.parse(JSON.parse(readFileSync(credentialsFile, 'utf8')))
  const api = createApiClient({ ...identity, server: API })
  if (!(await awaitUntainted(api, env['E2E_EXTRA_ARGS']))) return 1
  const started = performance.now()
  const selected = selectTests(tests, env['E2E_FOCUS'], env['E2E_SKIP'])
  print(`Running Suite: Kubernetes e2e suite\nWill run ${selected.length} of ${tests.length} specs`)
  // The real suite also runs tests in parallel: `--procs`.
  const endsLines = env['E2E_EXTRA_GINKGO_ARGS']?.includes('--force-newlines') === true
  const results = await Promise.all(selected.map((test) => runTest(api, test, endsLines)))
  for (const line of summary(results, tests.length, (performance.now() - started) / 1000)) print(line)
  return results.some(({ failure }) => failure !== undefined) ? 1 : 0
}

// The default of upstream's framework: 30 minutes.
const TAINTS_SECONDS = 1800
const TAINTS_POLL_MS = 1_000

/** Waits until no node has taints other than those in `--non-blocking-taints`. */
async function awaitUntainted(api: ApiClient, flags = ''): Promise<boolean> {
  const staying = nonBlockingTaints(flags)
  const deadline = performance.now() + TAINTS_SECONDS * 1000
  while (performance.now() < deadline) {
    const { items } = await api.request<ObjectList>('GET', '/api/v1/nodes')
    const blocked = items.filter((node) => blockingTaints(node, staying).length)
    if (!blocked.length) return true
    print(`Unschedulable nodes= ${blocked.length}, maximum value for starting tests= 0`)
    for (const node of blocked)
      print(
        `\t-> Node ${node.metadata.name} [[[ Taints=${blockingTaints(node, staying)}, NonblockingTaints=${staying} ]]]`,
      )
    await sleep(TAINTS_POLL_MS)
  }
  print('[FAILED] timed out waiting for all nodes to be schedulable')
  return false
}

const print = (line: string) => process.stdout.write(`${line}\n`)

const RULE = '------------------------------'

/** @param endsLines without `--force-newlines`, ginkgo prints the bullets of passed tests on one line */
async function runTest(
  api: ApiClient,
  { name, run }: ConformanceTest,
  endsLines: boolean,
): Promise<TestResult> {
  const started = performance.now()
  let failure: string | undefined
  const namespace = `e2e-${randomBytes(4).toString('hex')}`
  try {
    await api.request('POST', '/api/v1/namespaces', {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: namespace, labels: { 'e2e-run': namespace } },
    })
    const context = contextOf(api, namespace)
    // Like upstream's framework: pods are not admitted before their service account exists.
    const account = `/api/v1/namespaces/${namespace}/serviceaccounts/default`
    await context.eventually('the default service account', () => find(api, account))
    await run(context)
  } catch (error) {
    failure = (error as Error).message
  }
  await removeNamespace(api, namespace)
  const seconds = (performance.now() - started) / 1000
  if (failure !== undefined)
    print(
      [RULE, `• [FAILED] [${seconds.toFixed(3)} seconds]`, name, '', `  [FAILED] ${failure}`, RULE].join(
        '\n',
      ),
    )
  else process.stdout.write(endsLines ? '•\n' : '•')
  return { name, seconds, failure }
}

async function removeNamespace(api: ApiClient, namespace: string): Promise<void> {
  try {
    await api.request('DELETE', `/api/v1/namespaces/${namespace}`)
  } catch (error) {
    if (!isStatus(error, 404)) print(`  could not delete namespace ${namespace}: ${(error as Error).message}`)
  }
}

function contextOf(api: ApiClient, namespace: string): TestContext {
  return {
    api,
    namespace,
    async eventually(what, probe, seconds = EVENTUALLY_SECONDS) {
      const deadline = performance.now() + seconds * 1000
      let last = ''
      while (performance.now() < deadline) {
        try {
          const found = await probe()
          if (found !== undefined) return found
        } catch (error) {
          last = `: ${(error as Error).message}`
        }
        await sleep(stretch(POLL_MS))
      }
      throw new Error(`timed out after ${seconds} s waiting for ${what}${last}`)
    },
  }
}
