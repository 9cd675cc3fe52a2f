import { dirname, join } from 'node:path'
import * as z from 'zod'
import { controlPlaneChoice, environmentOf, type Ready, startFlags } from '../../../local-cloud/client.ts'
import { DEFAULT_MINOR } from '../../decisions/rke2/default-minor.ts'
import { choice } from '../../decisions/values/values.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { jobFiles, states } from '../../platform/github/job-files.ts'
import { useLocalAdvice } from '../../runtime/advice.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { startDetachedCloud } from './detached-cloud.ts'

const REAL_CLUSTER = `rke2: ${DEFAULT_MINOR}`

export const localCloud = defineOperation({
  id: 'local-cloud',
  name: 'Start the local cloud',
  description:
    'Starts a simulated AWS with sandboxed machines for the rest of the job. Needs no account or secrets.',
  icon: 'cloud',
  inputs: z.object({
    speed: z
      .string()
      .prefault('20')
      .transform(Number)
      .pipe(z.number().min(1).max(100))
      .describe(
        'How many times faster than AWS the local cloud runs, 1 to 100. The order of events stays the same.',
      ),
    rke2: z
      .string()
      .optional()
      .describe(
        'The real RKE2 release to run: a channel (`stable`, `v1.35`), a version, a release URL, or a directory with the tarball, images and checksums in `<version>/`. Requires sudo, and 1.6 GiB of memory per server and 0.7 GiB per agent. Default: a simulation that runs no containers.',
      ),
    'channel-url': z
      .string()
      .optional()
      .describe('URL of the release channels for `rke2`. Default: update.rke2.io.'),
    'artifact-url': z
      .string()
      .optional()
      .describe('URL of a mirror with `<version>/<file>` for `rke2`. Default: RKE2’s releases on GitHub.'),
    artifacts: z
      .string()
      .optional()
      .meta({ valueName: 'DIRECTORY|URL' })
      .describe('The same as `rke2` with a directory or the URL of a release.'),
    'ssm-agent': z
      .string()
      .optional()
      .meta({ valueName: 'DIRECTORY' })
      .describe(
        'Directory with the real SSM agent’s binaries, to run on every machine instead of the simulated agent.',
      ),
    'iam-policy': z
      .string()
      .optional()
      .meta({ valueName: 'FILE' })
      .describe(
        'Path of an IAM policy to enforce, such as policies/deploy.json. Default: all calls are allowed.',
      ),
    account: choice('established', 'new')
      .prefault('established')
      .describe(
        'Which AWS account to simulate: `established` or `new`. A new account refuses load balancers, most instance types, and the first launches.',
      ),
    'control-plane': controlPlaneChoice
      .prefault('auto')
      .describe(
        'The servers’ control plane. `upstream`: unmodified kube-apiserver, kube-controller-manager and kube-scheduler, downloaded if missing. `light`: a simulation. `auto`: `upstream` if its binaries are cached or on PATH, otherwise `light`.',
      ),
    topology: choice('cloud', 'datacenter', 'edge')
      .prefault('cloud')
      .describe(
        'What to simulate besides EC2. `cloud`: nothing. `datacenter`: your own machines behind real nginx and keepalived, downloaded if missing. `edge`: a tailnet, with real Tailscale if it is on PATH or was built, otherwise a plain tunnel.',
      ),
  }),
  outputs: {
    endpoint: 'URL of the AWS APIs, also exported as AWS_ENDPOINT_URL for later steps.',
    'channel-url': 'Pass this as `channel-url` to the step that creates the cluster.',
    'artifact-url': 'Pass this as `artifact-url` to the step that creates the cluster.',
  },
  async run({ given: _, ...options }, io) {
    const { speed } = options
    useLocalAdvice(true)
    const ready = await start(options, io)
    for (const [name, value] of Object.entries(environmentOf(ready))) io.exportVariable(name, value)
    io.output('endpoint', ready.endpoint)
    io.output('channel-url', ready.channelUrl)
    io.output('artifact-url', ready.artifactUrl)
    io.log.info(`control plane: ${ready.controlPlane}`)
    io.log.info(
      `the local cloud listens at ${ready.endpoint} (${ready.region}), ${speed} times faster than AWS`,
    )
    io.log.info(
      ready.rke2 === 'real'
        ? ready.parts
        : `${ready.parts}. For kubectl create, helm install, Services and volumes, set ${REAL_CLUSTER}`,
    )
  },
  post(io) {
    const pid = states.simulation.get(io)
    if (pid) stop(pid, io)
    return Promise.resolve()
  },
})

type LocalCloudActionOptions = z.output<typeof localCloud.inputs>

async function start(options: LocalCloudActionOptions, io: ActionIo): Promise<Ready> {
  if (jobFiles.localCloud.read(io.env))
    throw new UserError('this job already has a local cloud, from a step with cloud: local', {
      code: 'local-cloud-exists',
      hint: 'Remove one of the two steps.',
    })
  const { ready } = await startDetachedCloud(
    {
      // Relative to this program, dist/local-cloud/action/index.js.
      program: join(dirname(process.argv[1] ?? ''), '../index.js'),
      flags: startFlags({
        ...options,
        'real-cluster': `set ${REAL_CLUSTER} in the step that uses local-cloud`,
      }),
      // It may have to download a release of RKE2, about 1.2 GB, or the upstream control plane first.
      withinSeconds: (options.rke2 ?? options.artifacts) ? 2_400 : 300,
      onSpawn: ({ pid }) => states.simulation.save(io, pid),
    },
    io,
  )
  return ready
}

/** At SIGTERM the local cloud deletes everything itself. It is no error when it has ended already. */
function stop(pid: number, io: ActionIo): void {
  try {
    process.kill(pid, 'SIGTERM')
    io.log.info('stopping the local cloud and deleting its machines')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
    io.log.info('the local cloud has already ended')
  }
}
