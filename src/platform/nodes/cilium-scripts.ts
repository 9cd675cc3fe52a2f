import * as z from 'zod'
import { agentSchema, driftSchema } from '../../decisions/cilium/cilium-agents.ts'
import { crashList, podTroubles } from '../../decisions/failures/crash-loop.ts'
import type { FailurePolicy } from '../../decisions/rke2/failure-policy.ts'
import { defineScript, pythonProgram } from './define-script.ts'
import { unpack } from './node-text.ts'
import agentProgram from './scripts/cilium/cilium-agent.py'
import configBody from './scripts/cilium/cilium-config.sh'
import driftProgram from './scripts/cilium/cilium-drift.py'
import rollout from './scripts/cilium/cilium-rollout.py'
import valuesBody from './scripts/cilium/cilium-values.sh'
import replaceAgentsBody from './scripts/cilium/replace-agents.sh'

interface CiliumPolicies {
  /** As `chartsWithPolicy` names them. */
  readonly objects: readonly string[]
  readonly policy: FailurePolicy
}

const policySettings = ({ objects, policy }: CiliumPolicies) => ({
  OBJECTS: objects.join(' '),
  POLICY: policy,
})

const packedText = z.base64().transform((text) => unpack(Buffer.from(text, 'base64'), 2).toString())

const appliedValues = z.object({
  changed: z.boolean(),
  /** Whether the operator gets another number of replicas. */
  scaled: z.boolean().optional(),
  /** The values that were replaced, if an agent was ready with them. */
  former: packedText.optional(),
})
export type AppliedValues = z.output<typeof appliedValues>

/** Applies Cilium's HelmChartConfig to a running cluster, and does what `chartPolicy` does. Runs on one server. */
export const ciliumConfig = (
  options: CiliumPolicies & {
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
    answer: appliedValues,
  })

/** Sets what happens after a chart has failed, and lets a chart that `abort` has stopped be tried again. Runs on one server. */
export const chartPolicy = (options: CiliumPolicies) =>
  defineScript({
    name: 'chart-policy',
    body: "source lib/chart-policy.sh\nset_policies\nanswer '{}'",
    settings: policySettings(options),
    answer: z.object({}),
  })

/** The `valuesContent` of Cilium's HelmChartConfig, from any server; empty if there is none. */
export const readCiliumValues = () =>
  defineScript({
    name: 'cilium-values',
    body: valuesBody,
    answer: z.object({ packed: packedText }),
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
  /** What Helm has last failed with, if its release or its Job is failing now. */
  helmError: z.string().default(''),
  /** For how long agents have the new values while none of them is ready; 0 if one is, or pulls its image. */
  stuckSeconds: z.number().default(0),
})
export type CiliumRollout = z.output<typeof rolloutAnswer>

/** Waits for Cilium's rollout on `nodeCount` nodes, for at most `withinSeconds`. Runs on a server. */
export const ciliumRollout = (options: {
  withinSeconds: number
  nodeCount: number
  /** How many of the nodes may lack their pods. */
  offline?: number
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
      OFFLINE: String(options.offline ?? 0),
      NODE_COUNT: String(options.nodeCount),
      OTHER_HASH: options.otherHash ?? options.valuesHash,
      FORMER_REPLICAS: String(options.formerReplicas ?? ''),
      VALUES_HASH: options.valuesHash,
    },
    answer: rolloutAnswer,
  })

/** Waits until a node's Cilium agent has its datapath, for at most `withinSeconds`. Changes nothing. */
export const ciliumAgent = ({ withinSeconds }: { withinSeconds: number }) =>
  defineScript({
    name: 'cilium-agent',
    body: pythonProgram(agentProgram),
    settings: { WITHIN: String(withinSeconds) },
    answer: agentSchema,
    keepsProbes: true,
  })

/** Compares cilium-config with what Helm has rendered. Runs on a server. */
export const ciliumDrift = () =>
  defineScript({
    name: 'cilium-drift',
    body: pythonProgram(driftProgram),
    answer: driftSchema,
    keepsProbes: true,
  })

/** Replaces the pods of Cilium's agents, as few at a time as their DaemonSet says. Runs on a server. */
export const restartCilium = () =>
  defineScript({
    name: 'restart-cilium',
    body: "source lib/kube.sh\nkube -n kube-system rollout restart daemonset/cilium\nanswer '{}'",
    answer: z.object({}),
  })

/** Replaces the pods of Cilium's agents on these nodes at once. Runs on a server. */
export const replaceAgents = (nodeNames: readonly string[]) =>
  defineScript({
    name: 'replace-cilium-agents',
    body: replaceAgentsBody,
    settings: { NAMES: nodeNames.join(' ') },
    answer: z.object({}),
  })
