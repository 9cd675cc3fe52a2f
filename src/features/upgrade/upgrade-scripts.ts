import * as z from 'zod'
import { crashList } from '../../decisions/failures/crash-loop.ts'
import { compressPython, defineScript, pythonProgram } from '../../platform/nodes/define-script.ts'
import { preparationFor } from '../../platform/nodes/prepare-machine.ts'
import { type Release, releaseSettings } from '../../platform/nodes/scripts.ts'
import { rangesOfNames } from '../../runtime/name-ranges.ts'
import { systemFacts } from '../own-machines/machine-facts.ts'
import * as machineModules from '../own-machines/python-modules.ts'
import awaitRestartedBody from './scripts/await-restarted.py'
import awaitSettledBody from './scripts/await-settled.py'
import chartSettingsBody from './scripts/chart-settings.py'
import checkSettingsBody from './scripts/check-settings.sh'
import checkSpaceBody from './scripts/check-space.py'
import checkSystemBody from './scripts/check-system.py'
import downloadRke2Body from './scripts/download-rke2.sh'
import backUpSettingsBody from './scripts/keep-settings.sh'
import rollBackSettingsBody from './scripts/take-back-settings.sh'
import upgradeRke2Body from './scripts/upgrade-rke2.sh'

/** The free space for a version beside the one that runs. Changes nothing. */
export const checkSpace = (version: string) =>
  defineScript({
    name: 'check-space',
    body: pythonProgram(checkSpaceBody),
    settings: { VERSION: version },
    answer: z.object({
      release: z.number(),
      disks: z.array(z.object({ path: z.string().regex(/^[\w/-]+$/), free: z.number(), size: z.number() })),
    }),
  })

/** What decides whether a node can run another version. Changes nothing. */
export const checkSystem = () =>
  defineScript({
    name: 'check-system',
    body: pythonProgram(compressPython(checkSystemBody, machineModules)),
    answer: systemFacts,
  })

/** Downloads a version beside the one that runs. `withNginx` adds the images of ingress-nginx, if the mirror has them. */
export const downloadRke2 = ({ withNginx = false, ...release }: Release & { readonly withNginx?: boolean }) =>
  defineScript({
    name: 'download-rke2',
    body: downloadRke2Body,
    settings: { ...releaseSettings(release), WITH_NGINX: String(withNginx) },
    answer: z.object({ version: z.string(), lacksNginx: z.boolean().optional() }),
    timeoutSeconds: 900,
  })

/**
 * Installs a version and restarts RKE2 with it. `order` differs for each restart: a script that is delivered twice restarts once. `keys` are those of
 * its configuration that are replaced by `config`. A server that `leaves` ends its API server at once. Returns before RKE2 is ready again.
 */
export const upgradeRke2 = (
  unit: 'rke2-server' | 'rke2-agent',
  {
    order,
    keys = [],
    config = '',
    registries = '',
    leaves = false,
    ...release
  }: Release & {
    readonly order: string
    readonly keys?: readonly string[]
    readonly config?: string
    /** A new registries.yaml; empty if the file stays. */
    readonly registries?: string
    readonly leaves?: boolean
  },
) =>
  defineScript({
    name: 'upgrade-rke2',
    body: upgradeRke2Body,
    settings: {
      ...releaseSettings(release),
      UNIT: unit,
      ORDER: order,
      KEYS: keys.join(' '),
      CONFIG: config,
      REGISTRIES: registries,
      ...preparationFor(config),
      LEAVE: leaves ? 'leave' : '',
    },
    answer: z.object({ state: z.string() }),
    timeoutSeconds: 900,
  })

/** Backs up config.yaml and these other files, for `rollBackSettings`. */
export const backUpSettings = (files: readonly string[], withRegistries = false) =>
  defineScript({
    name: 'keep-settings',
    body: backUpSettingsBody,
    settings: { FILES: files.join('\n'), WITH_REGISTRIES: String(withRegistries) },
    answer: z.object({}),
  })

/** Restores the files that `backUpSettings` saved, and restarts RKE2 once for each copy. Returns before RKE2 is ready again. */
export const rollBackSettings = (unit: 'rke2-server' | 'rke2-agent') =>
  defineScript({
    name: 'take-back-settings',
    body: rollBackSettingsBody,
    settings: { UNIT: unit },
    answer: z.object({}),
    timeoutSeconds: 300,
  })

const settledAnswer = z.object({
  /** Empty once all is well. */
  missing: z.string(),
  crashes: crashList,
  unpulled: z.array(z.object({ pod: z.string(), image: z.string(), why: z.string() })).default([]),
})
export type Settled = z.output<typeof settledAnswer>

/** Waits until these nodes run a version and are Ready, with their control plane, for at most `withinSeconds`. Runs on a server. */
export const awaitRestarted = (options: {
  names: readonly string[]
  version: string
  withinSeconds: number
}) =>
  defineScript({
    name: 'await-restarted',
    body: pythonProgram(awaitRestartedBody),
    settings: {
      NAMES: JSON.stringify(rangesOfNames(options.names)),
      VERSION: options.version,
      WITHIN: String(options.withinSeconds),
    },
    answer: settledAnswer,
  })

/**
 * Waits until a restart would interrupt no chart of RKE2, and Cilium is rolled out, for at most `withinSeconds`. Runs on a server.
 * @param retries whether jobs that wait for their next attempt begin it now
 * @param isNewest false if the server may have an older version, whose charts the cluster no longer has
 */
export const awaitSettled = ({
  isNewest = true,
  ...options
}: {
  retries: boolean
  isNewest?: boolean
  withinSeconds: number
}) =>
  defineScript({
    name: 'await-settled',
    body: pythonProgram(awaitSettledBody),
    settings: {
      RETRY: String(options.retries),
      IS_NEWEST: String(isNewest),
      WITHIN: String(options.withinSeconds),
    },
    answer: settledAnswer,
  })

/** The settings that RKE2 has passed to its charts. Runs on a server. */
export const chartSettings = () =>
  defineScript({
    name: 'chart-settings',
    body: pythonProgram(chartSettingsBody),
    answer: z.object({
      /** The default ingress controller; empty without one. */
      ingress: z.string(),
      'cluster-domain': z.string().optional(),
      'cluster-dns': z.string().optional(),
    }),
  })

/** Names the files on a node that would override keys of `config`, a part of config.yaml. */
export const checkSettings = (config: string) =>
  defineScript({
    name: 'check-settings',
    body: checkSettingsBody,
    settings: { CONFIG: config },
    answer: z.object({ faults: z.array(z.string()) }),
  })
