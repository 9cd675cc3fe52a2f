import { fetchTestTools } from '../../bin/fetch-test-tools.mjs'
import startWorkersOffline from './global-setup.mjs'

/**
 * For tests that start complete programs. These are downloaded here, as the tests are offline. Their own requests fail and are not counted:
 * act looks for this machine's address on the internet, and an action for the mirror that only nodes reach.
 */
export default function fetchTools() {
  if (process.env.OFFLINE_NODE) return
  fetchTestTools()
  process.env.OFFLINE_WITH_TOOLS = 'yes'
  startWorkersOffline()
}
