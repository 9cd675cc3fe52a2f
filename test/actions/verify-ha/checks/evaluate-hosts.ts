import { evaluateConnectivity } from '../../../../src/actions/verify-ha/checks/connections/evaluate-connectivity.ts'
import { observeHosts } from '../../../../src/actions/verify-ha/checks/connections/observe-hosts.ts'

/** The verdict of the connectivity check without test pods. */
export const evaluateHosts = (hosts, network, findExcuses = undefined) =>
  evaluateConnectivity({ hosts, network, observations: observeHosts(hosts) }, findExcuses)
