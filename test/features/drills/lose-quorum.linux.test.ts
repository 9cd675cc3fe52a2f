import { expect, test } from '@jest/globals'
import { viewScript } from '../../../src/features/drills/lose-quorum.ts'
import { runScript } from '../../actions/verify-ha/checks/run-script.ts'

test('the output of kubectl is escaped, and controllers that exit without their lease are not counted', async () => {
  const programs = {
    kubectl: `echo 'first line'; printf 'Unable to connect: "a\\tb" \\\\ \\n' >&2; exit 1`,
    crictl: 'printf "1 image 2 days ago Running %s 0\\n" etcd kube-scheduler coredns',
  }
  expect((await runScript(viewScript(), programs)).answer).toMatchObject({
    kubectl: 'Unable to connect: ab  ',
    containers: 2,
  })
})
