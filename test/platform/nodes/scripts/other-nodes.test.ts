import { expect, test } from '@jest/globals'
import { otherNodes } from '../../../../src/platform/nodes/agent-nodes.ts'
import { createMachine } from './machine.ts'

const script = otherNodes('pr-42-', ['pr-42-server-1', 'pr-42-agent-2'])

test('lists the Nodes with other names, also one without an address', () => {
  const { run } = createMachine({
    kubectl: `printf 'pr-42-server-1 10.0.0.1\\npr-42-agent-2 10.0.0.2\\npr-42-agent-22 10.0.0.3\\nagent-2 \\n'`,
  })
  expect(run(script)).toMatchObject({
    code: 0,
    answer: {
      missing: '',
      others: [
        { name: 'pr-42-agent-22', address: '10.0.0.3' },
        { name: 'agent-2', address: '' },
      ],
    },
  })
})

test('the names of the user’s own machines have no prefix', () => {
  const { run } = createMachine({ kubectl: `printf 'hv-1 10.0.0.1\\nhv-2 10.0.0.2\\n'` })
  expect(run(otherNodes('', ['hv-1'])).answer).toMatchObject({ others: [{ name: 'hv-2' }] })
})

test('says why the API did not answer', () => {
  const { run } = createMachine({ kubectl: 'echo "connection refused" >&2; exit 1' })
  expect(run(script)).toMatchObject({ code: 0, answer: { missing: 'connection refused', others: [] } })
})
