import * as z from 'zod'
import { crashList, podTroubles } from '../../decisions/failures/crash-loop.ts'
import type { FailurePolicy } from '../../decisions/rke2/failure-policy.ts'
import { defineScript, pythonProgram } from './define-script.ts'
import { unpack } from './node-text.ts'
import configBody from './scripts/cilium/cilium-config.sh'
import rollout from './scripts/cilium/cilium-rollout.py'
import valuesBody from './scripts/cilium/cilium-values.sh'

interface Policies {
  /** As `chartsWithPolicy` names them. */
  readonly objects: readonly string[]
  readonly policy: FailurePolicy
}

const policySettings = ({ objects, policy }: Policies) => ({ OBJECTS: objects.join(' '), POLICY: policy })

/** Applies Cilium's HelmChartConfig to a running cluster, and does what `chartPolicy` does. Runs on one server. */
export const ciliumConfig = (
  options: Policies & {
    manifest: string
    valuesHash: string
    otherSize?: { replicas: number; hash: string } | undefined
  },
) =>
  defineScript({
    name: 'cilium-config',
    body: configBody,
    settings: {
      ...policySettings(options),
      CILIUM_MANIFEST: options.manifest,
      OTHER_HASH: options.otherSize?.hash ?? '',
      OTHER_REPLICAS: String(options.otherSize?.replicas ?? ''),
      VALUES_HASH: options.valuesHash,
    },
    answer: z.object({ changed: z.boolean(), scaled: z.boolean().optional() }),
  })

/** Sets what happens after a chart has failed, and lets a chart that `abort` has stopped be tried again. Runs on one server. */
export const chartPolicy = (options: Policies) =>
  defineScript({
    name: 'chart-policy',
    body: "source lib/chart-policy.sh\nset_policies\nanswer '{}'",
    settings: policySettings(options),
    answer: z.object({}),
  })

const valuesAnswer = z.object({
  packed: z.base64().transform((text) => unpack(Buffer.from(text, 'base64'), 2).toString()),
})

/** The `valuesContent` of Cilium's HelmChartConfig, from any server; empty if there is none. */
export const readCiliumValues = () =>
  defineScript({
    name: 'cilium-values',
    body: valuesBody,
    answer: valuesAnswer,
  })

const rolloutAnswer = z.object({
  done: z.boolean(),
  /** Whether agents and operator run with the requested values. */
  applied: z.boolean(),
  /** Why the API did not return the agents and the operator. Then nothing is known about them. */
  apiError: z.string().optional(),
  desired: z.number(),
  updated: z.number(),
  available: z.number(),
  operators: z.number(),
  operatorsWanted: z.number(),
  /** Why pods are not ready, after the values were applied: `cilium-x on pr-42-agent-1 and 2 more: cilium-agent crashed …`. */
  unready: podTroubles,
  /** The end of the helm job's log, until the values are applied. */
  tail: z.string(),
  crashes: crashList,
})
export type CiliumRollout = z.output<typeof rolloutAnswer>

/** Waits for Cilium's rollout on `nodeCount` nodes, for at most `withinSeconds`. Runs on a server. */
export const ciliumRollout = (options: {
  withinSeconds: number
  nodeCount: number
  valuesHash: string
  /** Another hash that is accepted in place of `valuesHash`. */
  otherHash?: string | undefined
  /** The values don't count as applied while the operator has this many replicas. */
  formerReplicas?: number | undefined
}) =>
  defineScript({
    name: 'cilium-rollout',
    body: pythonProgram(rollout),
    settings: {
      WITHIN: String(options.withinSeconds),
      NODE_COUNT: String(options.nodeCount),
      OTHER_HASH: options.otherHash ?? options.valuesHash,
      FORMER_REPLICAS: String(options.formerReplicas ?? ''),
      VALUES_HASH: options.valuesHash,
    },
    answer: rolloutAnswer,
  })
