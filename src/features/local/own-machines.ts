import { installMachine, runOnMachine, startHeadscale } from '../../../local-cloud/client.ts'
import { names } from '../../decisions/state/names.ts'
import type { MachineRole } from '../../decisions/state/nodes.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { ensureSecret, readSecret } from '../../platform/aws/parameters.ts'
import { UserError } from '../../runtime/errors.ts'

/** A free address in the network that the local cloud has for machines outside EC2. */
export const FLOATING_ADDRESS = '192.168.10.5'

/** The address of the first of these machines, as the local cloud sees it. */
export const FIRST_MACHINE = '192.168.10.11'

const KEY_PARAMETER = '/edge/tailscale-key'

type LocalSsm = { endpoint: string } & Pick<AwsClients, 'ssm'>

/** Starts a Tailscale control server, and stores an auth key. Without the real Tailscale there is a plain tunnel, which accepts any key. */
export async function startTailnet({ endpoint, ssm }: LocalSsm) {
  const server = await startHeadscale(endpoint)
  const value = server?.key ?? 'plain-tunnel'
  await ensureSecret(ssm, {
    name: KEY_PARAMETER,
    value,
    description: 'Tailscale key',
    tags: {},
    kmsKey: undefined,
  })
  return {
    isReal: server !== undefined,
    settings: { 'tailscale-key': KEY_PARAMETER, ...(server ? { 'tailscale-server': server.url } : {}) },
  }
}

/** Creates machines outside EC2 on the local cloud, and runs the command from invite-machines on each. */
export async function joinOwnMachines(
  { endpoint, ssm }: LocalSsm,
  cluster: string,
  counts: Readonly<Record<MachineRole, number>>,
): Promise<void> {
  const roles = (Object.keys(counts) as MachineRole[]).flatMap((role) =>
    Array.from({ length: counts[role] }, (_, at) => ({ role, hostname: `${cluster}-${role}-${at + 1}` })),
  )
  await Promise.all(
    roles.map(async ({ role, hostname }, at) => {
      const machine = at + 1
      const [script = ''] = await Promise.all([
        readSecret(ssm, names.joinScript(cluster, role)),
        installMachine(endpoint, { machine, hostname }),
      ])
      const { code, output } = await runOnMachine(endpoint, { machine, script })
      if (code) throw new UserError(`${hostname} could not join: ${output}`, { code: 'machine-not-joined' })
    }),
  )
}
