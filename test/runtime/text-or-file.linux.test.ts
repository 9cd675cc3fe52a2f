import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, test } from '@jest/globals'
import { textOrFile } from '../../src/runtime/read-text-file.ts'

test('a pipe, as in --config <(…), has the same text when it is validated and when it is used', async () => {
  const child = spawn('bash', ['-c', 'exec 3< <(echo "servers: 5"); wait $!; echo; exec cat'])
  await once(child.stdout, 'data')
  const reads = [1, 2].map(() => textOrFile(`/proc/${child.pid}/fd/3`))
  child.kill()
  expect(reads).toEqual([{ text: 'servers: 5\n' }, { text: 'servers: 5\n' }])
})
