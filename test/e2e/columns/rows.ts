import { expect } from '@jest/globals'
import { CLUSTER, type Row } from './row.ts'
import { BREAKING } from './rows/breaking.ts'
import { JOINING } from './rows/joining.ts'
import { LEAVING } from './rows/leaving.ts'
import { again, killed, NAMED, phase, serversJoined, WHOLE } from './rows/phases.ts'
import { VERIFYING } from './rows/verifying.ts'

/** Life of one cluster. Each phase is killed in the middle once, and has to find its way when it is run again. */
export const ROWS: readonly Row[] = [
  killed('provision-nodes', WHOLE, new RegExp(`${CLUSTER}-server-\\d in eu-west-1`)),
  phase('provision-nodes', WHOLE, /all 5 machines respond over SSM/),
  killed('bootstrap-first-server', WHOLE, /installing RKE2/),
  phase('bootstrap-first-server', WHOLE, /API ready, etcd has its first voter/),
  ...JOINING,
  killed('join-servers', WHOLE, /joins? through/),
  serversJoined(),
  killed('join-agents', NAMED, /joins? through/),
  phase('join-agents', NAMED, /(?<=both agents are (already )?)registered/),
  killed('install-cilium', WHOLE, /values (are up to date|applied)/),
  phase('install-cilium', WHOLE, /Cilium runs on all 5 nodes/),
  ...VERIFYING,
  again('provision-nodes', WHOLE, /already/),
  again('bootstrap-first-server', WHOLE, /already/),
  again('join-servers', WHOLE, /all 3 servers have joined/),
  again('join-agents', NAMED, /already/),
  again('install-cilium', WHOLE, /up to date/),
  {
    kind: 'phase',
    name: 'node-logs',
    async run({ cloud }) {
      const { log, exitCode } = await cloud.act('node-logs', NAMED)
      expect(exitCode).toBe(0)
      expect(log).not.toMatch(/K10[0-9a-f]{64}::server:[0-9a-f]/)
      expect(log).not.toMatch(/-----BEGIN [A-Z ]*PRIVATE KEY/)
      return { verdict: 'pass', cause: 'no secret in it', evidence: `${log.split('\n').length} lines` }
    },
  },
  ...BREAKING,
  ...LEAVING,
]
