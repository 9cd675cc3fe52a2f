import * as z from 'zod'
import { defineScript, end, pythonProgram } from '../../../../platform/nodes/define-script.ts'
import snapshots from '../../../../platform/nodes/scripts/shared/snapshots.py'
import report from '../scripts/check-server.py'
import encryption from '../scripts/encryption.py'

const etcdStatus = z.object({
  clusterId: z.string(),
  memberId: z.string(),
  /** Empty if there is no leader. Ids have 64 bits, so they are strings. */
  leader: z.string(),
  term: z.string(),
  applied: z.number(),
  version: z.string(),
  learner: z.boolean(),
  dbSize: z.number(),
  errors: z.array(z.string()),
})

const etcdMember = z.object({ id: z.string(), name: z.string(), peer: z.string(), learner: z.boolean() })

/** Latencies since etcd started; 0 if it has measured none. */
const latency = z.object({ count: z.number(), medianMs: z.number(), p99Ms: z.number() })
export type Latency = z.output<typeof latency>

const serverProbe = z.object({
  /** The machine's host name, which may differ from its node name. */
  hostname: z.string(),
  /** systemd state of rke2-server: active, activating, inactive, failed … */
  unit: z.string(),
  etcd: z.object({
    healthy: z.boolean(),
    reason: z.string(),
    isLeader: z.boolean(),
    quota: z.number(),
    status: etcdStatus.nullable(),
    members: z.array(etcdMember).nullable(),
    /** The address under which etcd lists this member, if this machine does not have it. */
    wrongAddress: z.string().optional(),
    /** By address, why a new connection to another member fails because of a certificate. */
    untrusted: z.record(z.string(), z.string()).optional(),
    /** Name of the alarm and id of the member: `NOSPACE 1160…`. Null if they could not be read. */
    alarms: z.array(z.string()).nullable(),
    /** Why a request failed. */
    errors: z.partialRecord(z.enum(['health', 'status', 'members', 'alarms']), z.string()),
  }),
  /** This server's own snapshots of etcd, and the settings for them. */
  snapshots: z.object({
    disabled: z.boolean(),
    schedule: z.string(),
    directory: z.string(),
    /** Whether copies go to S3. */
    s3: z.boolean(),
    count: z.number(),
    /** Name, age and size of the newest; empty and 0 if there is none. */
    newest: z.string(),
    ageSeconds: z.number(),
    bytes: z.number(),
    /** Why the newest can't be restored; empty if it looks whole. */
    fault: z.string(),
    /** How long etcd has been running here. */
    upSeconds: z.number(),
    /** The newest backup that this server knows, and its own last failure. If `place` is empty, `ageSeconds` is the schedule's age. */
    backup: z
      .object({
        everySeconds: z.number(),
        place: z.string(),
        ageSeconds: z.number(),
        error: z.string(),
        errorAgeSeconds: z.number(),
        /** Why older files were not deleted after that backup. */
        tidyError: z.string().optional(),
      })
      .optional(),
  }),
  /** How this server's API server encrypts Secrets in etcd. */
  encryption: z.object({
    enabled: z.boolean(),
    /** Type, name and fingerprint of each key. If encryption is enabled, the first one encrypts. */
    keys: z.array(z.string()),
    /** The stage of a key rotation: `start` if there was none, or `prepare`, `rotate`, `reencrypt_finished`. */
    stage: z.string(),
    /** Why the configuration can't be read; empty if it can. */
    error: z.string(),
  }),
  latency: z.object({
    /** Writes of the log to the disk. */
    fsync: latency,
    /** Writes of the database. */
    commit: latency,
    /** Round trips to the other members. */
    peers: latency,
  }),
  /** For the scheduler and each controller manager that runs here, by its lease: why it could not take over, or nothing. */
  managers: z.record(z.string(), z.string()).optional(),
  /** For each of those components: the lease that it uses, as `namespace/name`; empty without leader election. */
  elections: z.record(z.string(), z.string()).optional(),
  api: z.object({ ready: z.boolean(), parts: z.number(), failed: z.array(z.string()), error: z.string() }),
  /** How far the clocks of the other members are ahead of this server's. Members that don't answer are missing. */
  clocks: z.array(z.object({ of: z.string(), aheadMs: z.number() })),
  end,
})
export type ServerProbe = z.output<typeof serverProbe>
export type EtcdProbe = ServerProbe['etcd']

/**
 * A request takes 8 s at most. Without a quorum several take that long, in parallel.
 * @param atOnce leaves out the clocks of the other members: a member that is down delays the answer by 3 s
 */
export const serverScript = ({ atOnce = false }: { atOnce?: boolean } = {}) =>
  defineScript({
    name: 'check-server',
    body: pythonProgram(report, snapshots, encryption, 'report(snapshots, encryption)'),
    settings: { AT_ONCE: atOnce ? 'true' : '' },
    answer: serverProbe,
    timeoutSeconds: 40,
  })
