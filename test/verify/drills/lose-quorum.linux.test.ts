import { expect, test } from '@jest/globals'
import { viewScript } from '../../../src/verify/drills/lose-quorum.ts'
import { runScript } from '../checks/run-script.ts'

test('the output of kubectl is escaped', async () => {
  const programs = {
    kubectl: `echo 'first line'; printf 'Unable to connect: "a\\tb" \\\\ \\n' >&2; exit 1`,
    crictl: 'printf "a\\nb\\n"',
  }
  expect((await runScript(viewScript(), programs)).answer).toMatchObject({
    kubectl: 'Unable to connect: ab  ',
    containers: 2,
  })
})
