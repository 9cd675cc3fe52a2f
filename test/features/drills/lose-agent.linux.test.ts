import { expect, test } from '@jest/globals'
import { drillPod } from '../../../src/features/drills/drill-pod.ts'
import { runScript } from '../../actions/verify-ha/checks/run-script.ts'

test('a pod that is still listed on the lost agent doesn’t count', async () => {
  const kubectl = (pods: string) => `case "$*" in
  *'get deployment'*) echo deployment.apps/rke2-action-drill ;;
  *'get pods'*) printf '${pods}' ;;
  *'get node agent-1'*) printf Unknown ;;
esac`
  const ask = async (pods: string) =>
    (await runScript(drillPod('agent-1'), { kubectl: kubectl(pods) })).answer
  expect(await ask('agent-1 True\\nagent-2 False\\n')).toMatchObject({ node: '', victimReady: 'Unknown' })
  expect(await ask('agent-1 False\\nagent-2 True\\n')).toMatchObject({ node: 'agent-2' })
})
