import { writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { serverScript } from '../../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { createServingMachine } from '../../../../platform/nodes/scripts/serving-machine.ts'

const FILE = '/var/lib/rancher/rke2/server/tls/client-admin.crt'
const KUBECONFIG = `server: https://127.0.0.1:6443\ncertificate-authority: ${FILE}\nclient-certificate: ${FILE}\nclient-key: ${FILE}\n`
// It ends with the script, which holds its input open.
const PROGRAM = 'echo >"$0.started"; read -r'

test('a server reports which managers could take over, and a peer address that is not its own', () => {
  const machine = createServingMachine([2382, 6443], {
    'kube-scheduler': PROGRAM,
    'kube-controller-manager': PROGRAM,
    'cloud-controller-manager': PROGRAM,
    serve: `case $1 in
      */leases/kube-controller-manager) echo 401 {} ;;
      */status) echo 200 '{"header":{"cluster_id":"1","member_id":"7"}}' ;;
      */member/list) echo 200 '{"members":[{"ID":"7","peerURLs":["https://10.9.0.250:2380"]}]}' ;;
      *) echo 200 {} ;;
    esac`,
  })
  writeFileSync(machine.disk('/var/lib/kubeconfig'), KUBECONFIG)
  const script = serverScript()
  const start = `start() { mkfifo "$FAKE/bin/$1.started"; exec {input}> >(exec "$@" --kubeconfig=/var/lib/kubeconfig); read -r <"$FAKE/bin/$1.started"; }
    start kube-scheduler --secure-port=0 --leader-elect=false; start kube-controller-manager --secure-port=0; start cloud-controller-manager --leader-elect-resource-name=own\n`
  expect(machine.run({ ...script, body: start + script.body }).answer).toMatchObject({
    etcd: { wrongAddress: '10.9.0.250' },
    elections: { 'kube-scheduler': '', 'rke2-cloud-controller-manager': 'kube-system/own' },
    managers: {
      'kube-scheduler': '',
      'kube-controller-manager': 'cannot read its lease (status 401)',
      'rke2-cloud-controller-manager': 'is not healthy (connection refused)',
    },
  })
})
