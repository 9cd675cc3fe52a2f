import installShell from './install.sh'
import isImportedShell from './is-imported.sh'
import containerdAloneShell from './containerd-alone.sh'
import ownPackagesShell from './own-packages.sh'
import instanceIdShell from './instance-id.sh'
import timerShell from './timer.sh'
import chartPolicyShell from './chart-policy.sh'
import tryKubectlShell from './try-kubectl.sh'
import otherDataShell from './other-data.sh'
import kubeletExitsShell from './kubelet-exits.sh'
import checkImageShell from './check-image.sh'
import keepRoutesShell from './keep-routes.sh'
import startConfiguredShell from './start-configured.sh'
import writeConfigShell from './write-config.sh'
import prepareMachineShell from './prepare-machine.sh'
import editConfigShell from './edit-config.sh'
import checkDropInsShell from './check-drop-ins.sh'
import { PARAMETER_STORE } from './parameter-store.ts'
import jsonShell from './json.sh'
import api from './api.py'
import background from './background.py'
import command from './command.py'
import containers from './containers.py'
import database from './database.py'
import etcd from './etcd.py'
import files from './files.py'
import helm from './helm.py'
import images from './images.py'
import kube from './kube.py'
import kubeShell from './kube.sh'
import names from './names.py'
import node from './node.py'
import objects from './objects.py'
import ownershipShell from './ownership.sh'
import pages from './pages.py'
import pods from './pods.py'
import presigned from './presigned.py'
import pythonShell from './python.sh'
import removal from './removal.py'
import retryShell from './retry.sh'
import snapshot from './snapshot.py'
import traffic from './traffic.py'
import tunnel from './tunnel.py'
import unitShell from './unit.sh'
import wait from './wait.py'
import web from './web.py'

/** What a program may name in `from lib import …`. */
export const PYTHON_MODULES: Readonly<Record<string, string>> = {
  api,
  background,
  command,
  containers,
  database,
  etcd,
  files,
  helm,
  images,
  kube,
  names,
  node,
  objects,
  pages,
  pods,
  presigned,
  removal,
  snapshot,
  traffic,
  tunnel,
  web,
  wait,
}

/** What a script may name in `source lib/….sh`. */
export const SHELL_LIBRARIES: Readonly<Record<string, string>> = {
  'chart-policy': chartPolicyShell,
  'check-drop-ins': checkDropInsShell,
  'check-image': checkImageShell,
  'containerd-alone': containerdAloneShell,
  'edit-config': editConfigShell,
  install: installShell,
  'instance-id': instanceIdShell,
  'is-imported': isImportedShell,
  json: jsonShell,
  'keep-routes': keepRoutesShell,
  kube: kubeShell,
  'kubelet-exits': kubeletExitsShell,
  'other-data': otherDataShell,
  'own-packages': ownPackagesShell,
  ownership: ownershipShell,
  'parameter-store': PARAMETER_STORE,
  'prepare-machine': prepareMachineShell,
  python: pythonShell,
  retry: retryShell,
  'start-configured': startConfiguredShell,
  timer: timerShell,
  'try-kubectl': tryKubectlShell,
  unit: unitShell,
  'write-config': writeConfigShell,
}
