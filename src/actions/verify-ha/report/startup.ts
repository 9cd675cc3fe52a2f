import * as z from 'zod'

const after = z.number().optional()

/** The steps of a machine in their usual order, and what a reader calls them. Several may run at the same time. */
export const STARTUP_STEPS = {
  launched: 'launched',
  booted: 'booted',
  answered: 'first command',
  downloaded: 'downloaded',
  started: 'RKE2 started',
  imported: 'images imported',
  api: 'API ready',
  ready: 'node ready',
} as const

export type StartupStep = keyof typeof STARTUP_STEPS

/** How long a new cluster took. All times but `startedAt` are in seconds since then. */
export const startup = z.object({
  startedAt: z.string().describe('When the run began to create the cluster, in UTC (ISO 8601).'),
  seconds: z.number().describe('Seconds until the next step of the job could use `kubectl`.'),
  balanced: after.describe(
    'Seconds until the check `balancer` found all targets of the load balancer healthy; they may have been so earlier.',
  ),
  nodes: z
    .array(
      z.object({
        name: z.string().describe('Name of the node.'),
        launched: after.describe('Seconds until EC2 launched the machine.'),
        booted: after.describe('Seconds until the boot script began, which downloads RKE2.'),
        answered: after.describe('Seconds until the machine ran its first command of Systems Manager.'),
        downloaded: after.describe(
          'Seconds until RKE2 and its images were downloaded. Missing if the machine image has them.',
        ),
        started: after.describe('Seconds until RKE2 was started.'),
        imported: after.describe('Seconds until RKE2 had imported its container images.'),
        api: after.describe('Seconds until the API server of this machine was ready. Only servers have it.'),
        ready: after.describe('Seconds until the node was Ready.'),
      }),
    )
    .describe('The machines that this run started, at most 50. Steps that are unknown are missing.'),
})
export type Startup = z.output<typeof startup>
export type StartedNode = Startup['nodes'][number]

/** The steps of a node by the time at which they ended. */
export const stepsOf = (node: StartedNode): { step: StartupStep; after: number }[] =>
  (Object.keys(STARTUP_STEPS) as StartupStep[])
    .flatMap((step) => (node[step] === undefined ? [] : { step, after: node[step] }))
    .toSorted((one, other) => one.after - other.after)

/** `kubectl worked after 87 s, and the load balancer within 130 s.` */
export function describeStartup({ seconds, balanced }: Startup): string {
  const balancer = balanced === undefined ? '' : `, and the load balancer within ${balanced.toFixed(0)} s`
  return `kubectl worked after ${seconds.toFixed(0)} s${balancer}.`
}

/** The steps that any of these nodes has, with their labels. */
export const knownSteps = (nodes: readonly StartedNode[]) =>
  (Object.entries(STARTUP_STEPS) as [StartupStep, string][]).filter(([step]) =>
    nodes.some((node) => node[step] !== undefined),
  )
