import { join } from 'node:path'
import * as z from 'zod'
import { startLocalCloud } from '../local-cloud/client.ts'
import type { ExistingResource } from '../local-cloud/src/simulated-aws/world/existing-resources.ts'
import type { Account, Inputs } from './measure-action.ts'

/** A local cloud with sandboxed or fake machines. */
export interface BenchCloud extends Account {
  /** The inputs that actions need here, besides the cluster's name and size. */
  inputs: Inputs
  /** All resources of the account, from the state of the local cloud. */
  listResources(): Promise<readonly ExistingResource[]>
  stop(): Promise<void>
}

const resources = z.array(
  z.object({
    kind: z.string(),
    id: z.string(),
    managed: z.boolean(),
    tags: z.record(z.string(), z.string()),
  }),
)

/** The committed local cloud, with sandboxes for machines. */
export async function startRealCloud(dist: string, flags: readonly string[] = []): Promise<BenchCloud> {
  const program = join(dist, 'local-cloud/index.js')
  const { ready, stop } = await startLocalCloud(program, ['--control-plane', 'light', ...flags])
  return {
    ...ready,
    inputs: { 'channel-url': ready.channelUrl, 'artifact-url': ready.artifactUrl },
    listResources: async () =>
      resources.parse(await (await fetch(`${ready.endpoint}/_local-cloud/resources`)).json()),
    stop,
  }
}

/** As the helpers of the end-to-end tests take it. */
export const accountOf = ({ endpoint, accessKeyId, secretAccessKey }: BenchCloud) => ({
  endpoint,
  env: { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey },
})

/** One line per resource. */
export const formatResources = (resources: readonly ExistingResource[]): string =>
  resources.map(({ kind, id }) => `${kind} ${id}`).join('\n')
