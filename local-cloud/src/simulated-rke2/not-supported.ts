import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { paths } from './paths.ts'

const settings = z.object({ realCluster: z.string().default('start the local cloud with --rke2') })

let known: string | undefined

/** How whoever started this local cloud gets a cluster that runs workloads, from the machine's settings. */
function realCluster(): string {
  const file = join(paths.localCloud, 'settings.json')
  known ??= settings.parse(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}).realCluster
  return known
}

/** The message for everything that it doesn't support. */
export const notSupported = (what: string) =>
  `the simulated cluster runs no workloads and does not support ${what}. To get a real cluster: ${realCluster()}`
