import { expect, test } from '@jest/globals'
import { writeManifests, writePolicies } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine } from './machine.ts'

test('manifests arrive unchanged, and the largest ones fit into a command', () => {
  const { run, read } = createMachine()
  const texts = ["a: 'b'\n\n", `# $(id) \`id\` é\n${"'".repeat(27_900)}`]
  expect(
    run(
      writeManifests([
        ['a.yaml', texts[0]],
        ['b.yml', texts[1]],
      ]),
    ).answer,
  ).toEqual({ written: 2 })
  expect([
    read('/var/lib/rancher/rke2/server/manifests/a.yaml'),
    read('/var/lib/rancher/rke2/server/manifests/b.yml'),
  ]).toEqual(texts)
})

test('policies get the path that the configuration names', () => {
  const { run, read } = createMachine()
  expect(run(writePolicies([['/etc/rancher/rke2/audit.yaml', 'rules: []\n']])).answer).toEqual({ written: 1 })
  expect(read('/etc/rancher/rke2/audit.yaml')).toBe('rules: []\n')
})
