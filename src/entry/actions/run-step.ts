import * as z from 'zod'
import { flag } from '../../decisions/values/values.ts'
import { chooseCloud, parseLocalInputs, startJobCloud } from '../../features/local/cloud-of-step.ts'
import { endOnCloud } from '../../features/local/end-on-cloud.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { addProgramToPath } from '../../platform/github/add-program-to-path.ts'
import { states } from '../../platform/github/job-files.ts'
import { updateJobCluster } from '../../platform/github/job-records.ts'
import { useLocalAdvice } from '../../runtime/advice.ts'
import type { ActionDefinition, ActionIo, EndedStep } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { type Given, inputValues, NOT_GIVEN, type Parsed, parseInputs } from '../../runtime/inputs.ts'
import { main as runInProcess } from '../../runtime/main.ts'
import { type SelectedCluster, selectCluster } from './job-cluster.ts'
import { describeMisplacedInputs } from './misplaced-inputs.ts'
import { withRerunAdvice } from './rerun-advice.ts'
import { withLocalProfile } from './with-local-profile.ts'

/** An action as a step of a GitHub job: it reads its own inputs, with the job's cluster for a missing name. */
export const asStep = (action: ActionDefinition, env: NodeJS.ProcessEnv = process.env): ActionDefinition => ({
  ...action,
  inputs: z.object({}),
  run: (_, io) =>
    runStep(action, io, env).catch((error: unknown) =>
      annotateRefusal(withRerunAdvice(error, env), inputValues(action.inputs, env), env),
    ),
  ...(action.post && { post: endStep.bind(undefined, action.post) }),
})

/** @throws the same error, with the lines of `config` that it refuses */
async function annotateRefusal(
  error: unknown,
  typed: Record<string, string>,
  env: NodeJS.ProcessEnv,
): Promise<never> {
  if (!typed['config']) throw error
  throw (await import('../../context/locate-refusal.ts')).locateRefusal(error, typed, env)
}

function endStep(post: NonNullable<ActionDefinition['post']>, io: ActionIo<string>, step: EndedStep) {
  useLocalAdvice(Boolean(states.usedCloud.get(io) || states.startedCloud.get(io)))
  return endOnCloud(post, io, step)
}

function prepareStep(action: ActionDefinition, io: ActionIo<string>, env: NodeJS.ProcessEnv): void {
  try {
    addProgramToPath(env)
  } catch (error) {
    io.log.warning(`later steps won’t find rke2-action on the PATH: ${firstLineOf(error)}`)
  }
  for (const warning of describeMisplacedInputs(action, env)) io.log.warning(warning)
}

async function runStep(
  action: ActionDefinition,
  io: ActionIo<string>,
  env: NodeJS.ProcessEnv,
): Promise<unknown> {
  prepareStep(action, io, env)
  const { inputs: schema, withoutName } = action
  const values = inputValues(schema, env)
  const cloud = chooseCloud(action, { ...io, env })
  useLocalAdvice(cloud !== 'aws')
  const selected = selectCluster({ inputs: schema.shape, withoutName }, values, env)
  const parsed =
    cloud !== 'aws' && withoutName === 'create'
      ? parseLocalInputs(schema, selected, { env, isFirst: cloud === 'start' })
      : parseInputs(
          mayProtectUnnamed(action, values) ? refusingProtect(schema, selected) : schema,
          cloud === 'aws' ? selected.values : withLocalProfile(schema.shape, selected),
        )
  const name = parsed['cluster-name']
  if (withoutName !== 'create' || typeof name !== 'string')
    return action.run(withUnnamed(parsed, selected), io)
  const region =
    parsed['aws-region'] ??
    selected.config['aws-region'] ??
    currentCloud().region ??
    env['AWS_REGION'] ??
    env['AWS_DEFAULT_REGION']
  updateJobCluster(env, name, {
    chain: undefined,
    seen: [],
    ...(selected.isNew && { named: false }),
    ...(typeof region === 'string' && { region }),
  })
  io.output('cluster-name', name)
  if (selected.isNew) io.log.info(`cluster-name is not set, so this step creates a new cluster, ${name}`)
  if (cloud === 'start')
    return action.run(await startJobCloud(parsed, io), io).then(() => states.hasClusterStarted.save(io, true))
  return action.run(selected.isNew ? deletedWithJob(withUnnamed(parsed, selected), selected) : parsed, io)
}

/** Only the actions with `ttl` set how long a cluster lasts, and `plan` creates nothing. */
const mayProtectUnnamed = (
  { inputs, withoutName }: ActionDefinition,
  values: Readonly<Record<string, string>>,
) =>
  'ttl' in inputs.shape &&
  'cluster-name' in inputs.shape &&
  withoutName !== 'plan' &&
  !values['cluster-name']?.trim()

const refusingProtect = (schema: z.ZodObject, { config }: SelectedCluster): z.ZodObject =>
  schema.refine(({ protect = flag.safeParse(config['protect']).data }) => protect !== true, {
    path: ['protect'],
    message:
      'requires cluster-name. Otherwise each run would leave a cluster with a random name that never expires',
    when: () => true,
  })

/** Tells `readRequest` that the name is a generated one. */
const withUnnamed = (inputs: Parsed<Given>, { isNew }: SelectedCluster): Parsed<Given> =>
  isNew ? { ...inputs, given: { ...inputs.given, isUnnamed: true } } : inputs

/** No later job knows a generated name, so `teardown` defaults to always. */
function deletedWithJob(inputs: Parsed<Given>, { config }: SelectedCluster): Parsed<Given> {
  const { teardown = NOT_GIVEN } = inputs.given
  if (teardown !== NOT_GIVEN && teardown !== 'config') return inputs
  // provision-nodes follows config only on request. The root action always does.
  if ('teardown' in config) return { ...inputs, teardown: inputs['teardown'] ?? 'config' }
  return { ...inputs, teardown: 'always', given: { ...inputs.given, teardown: 'always' } }
}

/** The entry point of every action and post step. */
export const main = (action: ActionDefinition, step: 'main' | 'post' = 'main'): Promise<void> =>
  runInProcess(asStep(action), step)
