import { Agent, get } from 'node:http'
import { flakyServer } from './flaky-server.ts'

/**
 * For tests with `skipWaits` and plain sockets. Virtual time waits for HTTP requests, but knows nothing of
 * other data in transit. So this sends a request through loopback, behind that data, every 20 ms.
 */
export async function waitForLoopback(): Promise<void> {
  const { url } = await flakyServer([])
  const agent = new Agent({ keepAlive: true })
  // The last request may be cut off by the end of the test.
  setInterval(() => get(url, { agent }, (response) => response.resume()).on('error', () => {}), 20)
}
