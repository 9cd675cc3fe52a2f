import type * as z from 'zod'
import { type YamlObject, yamlObject } from '../../decisions/values/yaml-object.ts'
import type { JobCluster } from '../../platform/github/job-files.ts'
import { IN_WORKFLOW_COMMAND, readJobClusters } from '../../platform/github/job-records.ts'
import { jobDirectory } from '../../platform/github/job-store.ts'
import { newClusterName } from '../../platform/github/new-cluster-name.ts'
import type { WithoutName } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { textOrFile } from '../../runtime/read-text-file.ts'

type StepValues = Readonly<Record<string, string>>

export interface SelectedCluster {
  /** The inputs, with the cluster's name and region filled in. */
  readonly values: StepValues
  /** The settings in `config`, not validated. */
  readonly config: YamlObject
  /** Whether this step has generated the name. */
  readonly isNew: boolean
}

/**
 * Finds out which cluster a step or command means, before its inputs are parsed.
 * @throws UserError if the name is missing, and the job has clusters but not one that is certainly meant
 */
export function selectCluster(
  { inputs, withoutName = 'unnamed' }: { inputs: z.ZodRawShape; withoutName?: WithoutName | undefined },
  values: StepValues,
  env: NodeJS.ProcessEnv,
): SelectedCluster {
  const given = (input: string) => values[input]?.trim() || undefined
  const config = readConfig(given('config'))
  const filled = (more: StepValues, isNew = false) => ({ values: { ...values, ...more }, config, isNew })
  if (!('cluster-name' in inputs) || given('cluster-name')) return filled({})
  // The input overrides the name in config. If a typo leaves the input empty, it must not select the file's cluster.
  if ('cluster-name' in config)
    throw new UserError('cluster-name is required, because config has a cluster-name too', {
      code: 'cluster-name-in-config',
      hint: 'Nothing was changed. Set the name directly, or remove it from config.',
    })
  // With these inputs verify-ha selects machines itself, and needs no name.
  const selectsMachines = given('instance-ids') ?? given('instance-tags')
  if (selectsMachines || withoutName === 'refuse' || !jobDirectory(env)) return filled({})
  if (['create', 'plan'].includes(withoutName)) return filled({ 'cluster-name': newClusterName(env) }, true)
  const cluster = onlyCluster(readJobClusters(env), withoutName)
  if (!cluster) return filled({})
  const region = given('aws-region') ?? ('aws-region' in config ? undefined : cluster.region)
  return filled({ 'cluster-name': cluster.name, ...(region && { 'aws-region': region }) })
}

/** The cluster may be one that lasts, so a command that deletes or changes its machines for good still needs the name. */
const USES_CLUSTER = ['load', 'exec', 'kubeconfig', 'verify', 'backup']

/** The command of a reusable workflow is written for that workflow's cluster, and doesn't know its name. */
export const inWorkflow = <Some extends { name: string }>(command: Some, env: NodeJS.ProcessEnv): Some =>
  env[IN_WORKFLOW_COMMAND] && USES_CLUSTER.includes(command.name)
    ? { ...command, withoutName: 'any' }
    : command

/** An expression with a typo is empty too, so a missing name never selects a cluster that may outlive the job, except to read it. */
function onlyCluster(clusters: readonly JobCluster[], withoutName: WithoutName): JobCluster | undefined {
  const [first] = clusters
  if (!first || (clusters.length === 1 && (!first.named || withoutName === 'any'))) return first
  const why =
    clusters.length > 1
      ? `this job has several clusters: ${clusters.map(({ name }) => name).join(', ')}`
      : `the cluster of this job, ${first.name}, was created with a name`
  throw new UserError(`cluster-name is required, because ${why}`, {
    code: 'cluster-name-missing',
    hint: 'Nothing was changed. If an expression sets the name, check it for a typo. The step that created a cluster has the output cluster-name.',
  })
}

/** Errors in the file are reported with those of the other inputs. */
function readConfig(input: string | undefined): YamlObject {
  const file = input === undefined ? { text: '' } : textOrFile(input)
  const yaml = 'text' in file ? yamlObject(file.text) : file
  return 'value' in yaml ? yaml.value : {}
}
