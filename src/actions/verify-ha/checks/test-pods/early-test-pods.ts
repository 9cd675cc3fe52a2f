import type { Context } from '../../../../context/context.ts'
import { currentCloud } from '../../../../platform/aws/cloud.ts'
import { loadChecks } from '../all-checks.ts'
import { checkContextOf } from '../probes/check-context-of.ts'
import { type Selection, selectChecks } from '../verdict/select-checks.ts'
import { newNamespaceName, type TestNamespace, testNamespace } from './test-pods.ts'

/** The test pods of a verification, which start beside kube-system. The checks find them in the namespace `name`, and delete it. */
export interface EarlyTestPods {
  readonly name: string
  start(context: Context): Promise<void>
  /** For a start that fails before its checks. */
  delete(): Promise<void>
}

/** Which pods the checks need. */
export interface TestPodsPlan {
  readonly startsPods: boolean
  readonly testsPolicy: boolean
}

/** @returns undefined if the check `pods` is left out */
export async function planTestPods(selection: Selection, now: number): Promise<TestPodsPlan | undefined> {
  const { selected, startsPods } = selectChecks(selection, await loadChecks(), now)
  const names = selected.map((check) => check.name)
  return names.includes('pods') ? { startsPods, testsPolicy: names.includes('policies') } : undefined
}

export function earlyTestPods(plan: (now: number) => Promise<TestPodsPlan | undefined>): EarlyTestPods {
  const name = newNamespaceName()
  let namespace: TestNamespace | undefined
  return {
    name,
    async start(context) {
      // On AWS, the pods start while the load balancer does. The user's manifests may bring rules that the pods must meet.
      if (!currentCloud().isOnThisMachine || Object.keys(context.spec.manifests).length) return
      const planned = await plan(context.clock.now())
      if (!planned) return
      const { startsPods, testsPolicy } = planned
      namespace = testNamespace({ ...checkContextOf(context), startsPods }, { name, testsPolicy })
      await namespace.create(await context.nodes())
    },
    delete: async () => namespace?.delete(),
  }
}
