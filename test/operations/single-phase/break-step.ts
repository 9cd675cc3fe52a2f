import { packedFile, scriptFailure } from '../../simulator/nodes/script.ts'

const SCRIPT_OF = {
  'provision-nodes': 'ready',
  'bootstrap-first-server': 'start-first-server',
  'join-servers': 'join-server',
  'join-agents': 'join-agent',
  'install-cilium': 'cilium-config',
}

/** Makes one of the six actions fail on fake machines: verify-ha by a conformance test, the others by a full disk. */
export function breakStep(account, id) {
  account.scripts['check-conformance-file'] = () => packedFile('')
  if (id === 'verify-ha')
    return account.amend('check-conformance-poll', () => ({
      phase: 'Failed',
      failed: 1,
      lines: [
        '[FAIL] [sig-network] DNS [It] should provide DNS for the cluster [Conformance]',
        'Ran 5 of 7392 Specs in 41.3 seconds',
        'FAIL! -- 4 Passed | 1 Failed | 0 Pending | 7387 Skipped',
      ],
    }))
  account.scripts[SCRIPT_OF[id]] = () => {
    throw scriptFailure('write error: No space left on device')
  }
}
