import * as z from 'zod'
import type { MachineRole } from '../../../decisions/state/nodes.ts'
import { defineScript, pythonFunction } from '../../../platform/nodes/define-script.ts'
import ssmEndpoint from '../../../platform/nodes/scripts/shared/ssm-endpoint.py'
import { machineFacts } from '../decisions/machine-faults.ts'
import facts from './scripts/check-machine.py'
import checkMachineBody from './scripts/check-machine.sh'
import findRke2Body from './scripts/find-rke2.sh'
import removeCilium from './scripts/remove-cilium.sh'
import restoreMachineBody from './scripts/restore-machine.sh'
import uninstallRke2 from './scripts/uninstall-rke2.sh'

// Scripts for the user's own machines.

/**
 * Describes a machine and changes nothing.
 * @param network CIDR of the network whose address it reports; by default that of the default route
 */
export const checkMachine = (role: MachineRole, network = '') =>
  defineScript({
    name: 'check-machine',
    body: `${pythonFunction('describe_machine', ssmEndpoint, facts)}${checkMachineBody}`,
    settings: { ROLE: role, NETWORK: network },
    answer: machineFacts,
  })

/** Says whether a machine has the RKE2 that our scripts installed, or another one. Changes nothing. */
export const findRke2 = () =>
  defineScript({
    name: 'find-rke2',
    body: findRke2Body,
    answer: z.object({ rke2: z.enum(['ours', 'other', 'none']) }),
  })

const restored = z.object({
  /** What the cluster left on the machine; empty if it is clean. */
  left: z.array(z.string()),
  /** What stays because it may not be ours, and what the cluster may have left elsewhere. */
  notes: z.array(z.string()).default([]),
})
export type Restored = z.output<typeof restored>

/** Removes what our scripts installed. An RKE2 that they did not install stays. */
export const restoreMachine = () =>
  defineScript({
    name: 'restore-machine',
    body: `${removeCilium}${uninstallRke2}${restoreMachineBody}`,
    answer: restored,
    timeoutSeconds: 600,
  })
