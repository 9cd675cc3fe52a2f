import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { gatedNames } from '../../../bin/build/upstream/gated-objects.ts'
import { FIRST_MINOR } from '../../../src/decisions/rke2/rke2-releases.ts'

test.each([
  [{ kind: 'ConfigMap' }, []],
  [{ kind: 'NetworkPolicy' }, ['NetworkPolicy/a']],
  [
    { kind: 'CustomResourceDefinition', spec: { conversion: { strategy: 'Webhook' } } },
    ['CustomResourceDefinition/a with a conversion webhook'],
  ],
  [
    { kind: 'MutatingWebhookConfiguration', webhooks: [{ name: 'b' }] },
    ['MutatingWebhookConfiguration/a with b (Fail)'],
  ],
])('a known object counts as new when it gains a webhook, %#', (object, names) => {
  expect(gatedNames({ ...object, metadata: { name: 'a' } })).toEqual(names)
})

test('the weekly watch has a cluster of the oldest supported minor', () => {
  const { jobs } = parse(readFileSync('.github/workflows/upstream.yml', 'utf8'))
  expect(jobs.oldest.with.rke2).toBe(`v1.${FIRST_MINOR}`)
  expect(jobs.issue.needs).toContain('oldest')
})
