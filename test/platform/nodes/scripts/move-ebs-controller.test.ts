import { expect, test } from '@jest/globals'
import { ebsController } from '../../../../src/decisions/node-config/ebs-controller.ts'
import { moveEbsController } from '../../../../src/platform/nodes/system-scripts.ts'
import { createServingMachine } from './serving-machine.ts'

const OBJECTS = ebsController('shop', { region: 'eu-west-1', tags: {}, rke2Version: 'v1.35.4+rke2r1' })
const OLD_PODS = { items: [{ spec: {}, status: { phase: 'Running' } }] }
const CHART = { spec: {} }
const MOVED_CHART = { spec: { set: { nodeComponentOnly: 'true' } } }

function move(state: { chart?: object; pods?: object; ready?: number }) {
  const { run, writeState, calls } = createServingMachine([6443], {
    serve: `if [ "$2" ]; then echo "\${1%%\\?*}" >>"$FAKE/calls"; echo 200 {}
elif body=$(cat "$FAKE/$(basename "\${1%%\\?*}")"); then echo 200 "$body"; else echo 404 {}; fi`,
  })
  if (state.chart) writeState('aws-ebs-csi-driver', JSON.stringify(state.chart))
  writeState('pods', JSON.stringify(state.pods ?? { items: [] }))
  writeState('ebs-csi-host-controller', JSON.stringify({ status: { numberReady: state.ready } }))
  return { missing: run(moveEbsController(OBJECTS)).answer.missing, written: calls() }
}

test('the chart keeps its controller until the new one is ready', () => {
  const { missing, written } = move({ chart: CHART, pods: OLD_PODS })
  expect(missing).toBe('controller')
  expect(written).toContain('/apis/apps/v1/namespaces/kube-system/daemonsets/ebs-csi-host-controller')
  expect(written).not.toContain('helmcharts')
})

test('then the chart is told to drop it', () => {
  const { missing, written } = move({ chart: CHART, pods: OLD_PODS, ready: 1 })
  expect(missing).toBe('removal')
  expect(written).toContain('helmcharts/aws-ebs-csi-driver')
})

test.each([
  ['the old pods are still there', { chart: MOVED_CHART, pods: OLD_PODS }, 'removal'],
  ['they are gone', { chart: MOVED_CHART }, 'nothing'],
  ['the driver was uninstalled', {}, 'nothing'],
  ['it was installed by hand', { pods: OLD_PODS }, 'foreign'],
])('nothing is written if %s', (_, state, expected) => {
  const { missing, written } = move(state)
  expect(missing).toBe(expected)
  expect(written).toBe('')
})
