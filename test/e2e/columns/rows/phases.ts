import { expect } from '@jest/globals'
import type { Run } from '../../cloud.ts'
import { machines } from '../../run-command.ts'
import { CLUSTER, type Column, type Row, type Seen, seenIn } from '../row.ts'

// Without WireGuard, so that pods meet on UDP 8472, which a row closes.
export const WHOLE = {
  'cluster-name': CLUSTER,
  ttl: '4h',
  servers: '3',
  agents: '2',
  wireguard: 'false',
  expose: '80, 443',
}
export const NAMED = { 'cluster-name': CLUSTER }

export function phase(door: string, inputs: Record<string, string>, said: RegExp): Row {
  return {
    kind: 'phase',
    name: door,
    async run({ cloud }) {
      const seen = seenIn(await cloud.act(door, inputs), 'pass', said)
      expect(Object.keys(await machines(cloud))).toHaveLength(5)
      return seen
    },
  }
}

/** A server goes on joining after its run was killed, so the next run either waits for it or finds that it has joined. */
export function serversJoined(): Row {
  const row = phase(
    'join-servers',
    WHOLE,
    /3 voters: quorum is 2, so the cluster tolerates the loss of 1|all 3 servers have joined/,
  )
  return { ...row, run: async (column) => ({ ...(await row.run(column)), cause: 'three voters' }) }
}

/** Killed so that no handler of it runs, as when its runner is lost. The row after it finds what was left. */
export function killed(door: string, inputs: Record<string, string>, at: RegExp, of = door): Row {
  return {
    kind: 'fault',
    name: `${of} killed in the middle`,
    run: async ({ cloud }) => seenKilled(await cloud.act(door, inputs, { killAt: at }), at),
  }
}

function seenKilled(run: Run, at: RegExp): Seen {
  expect(run.log).not.toMatch(/cancelled/)
  return { ...seenIn(run, 'fail', at), cause: 'SIGKILL' }
}

/** A phase whose work is done: it finds that, and changes nothing. */
export function again(door: string, inputs: Record<string, string>, said: RegExp): Row {
  return {
    kind: 'phase',
    name: `${door}, a second time`,
    async run({ cloud }: Column) {
      const before = await machines(cloud)
      const run = await cloud.act(door, inputs)
      expect(await machines(cloud)).toEqual(before)
      return seenIn(run, 'pass', said)
    },
  }
}
