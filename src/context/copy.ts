import type { CopiedMachine, SavedMachine } from '../decisions/machines/launch-plan.ts'
import type { Tags } from '../decisions/state/tags.ts'
import type { Launch } from '../platform/aws/launch-instances.ts'
import type { Context } from './context.ts'

/** What a start needs of the saved cluster that it copies. features/saves implements it. */
export interface Copy {
  readonly id: string
  /** What `from` names. */
  readonly name: string
  /** The original. */
  readonly cluster: string
  /** In milliseconds since the epoch. */
  readonly savedAt: number
  readonly rke2Version: string
  /** What the names of its nodes begin with. */
  readonly nodePrefix: string
  /** In the form in which a cluster stores them. */
  readonly settings: string
  readonly subnets: readonly { readonly zone: string; readonly cidr: string }[]
  readonly machines: readonly (SavedMachine & { readonly imageId: string })[]
  /** Stores what the copy inherits, such as the tokens, before its machines are launched. */
  begin(context: Context, tags: Tags): Promise<void>
  /** How the launch of a saved disk differs from that of a new machine. */
  describeLaunch(
    spec: Context['spec'],
    machine: CopiedMachine,
    cluster: { readonly balancer?: string | undefined; readonly expiresAt: number },
  ): Pick<Launch, 'imageId' | 'disks' | 'privateIp' | 'userData'>
}
