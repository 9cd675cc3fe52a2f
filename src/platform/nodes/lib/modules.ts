import api from './api.py'
import background from './background.py'
import chartPolicyShell from './chart-policy.sh'
import charts from './charts.py'
import checkDropInsShell from './check-drop-ins.sh'
import checkImageShell from './check-image.sh'
import command from './command.py'
import containerdAloneShell from './containerd-alone.sh'
import containers from './containers.py'
import database from './database.py'
import dependencies from './dependencies.py'
import dns from './dns.py'
import editConfigShell from './edit-config.sh'
import etcd from './etcd.py'
import events from './events.py'
import filePartShell from './file-part.sh'
import files from './files.py'
import helm from './helm.py'
import history from './history.py'
import images from './images.py'
import installShell from './install.sh'
import instanceIdShell from './instance-id.sh'
import isImportedShell from './is-imported.sh'
import jsonShell from './json.sh'
import keepRoutesShell from './keep-routes.sh'
import kube from './kube.py'
import kubeShell from './kube.sh'
import kubeletExitsShell from './kubelet-exits.sh'
import logs from './logs.py'
import managers from './managers.py'
import names from './names.py'
import namespaces from './namespaces.py'
import netns from './netns.py'
import node from './node.py'
import objects from './objects.py'
import otherDataShell from './other-data.sh'
import ownPackagesShell from './own-packages.sh'
import ownershipShell from './ownership.sh'
import pages from './pages.py'
import { PARAMETER_STORE } from './parameter-store.ts'
import pods from './pods.py'
import prepareMachineShell from './prepare-machine.sh'
import presigned from './presigned.py'
import probes from './probes.py'
import pythonShell from './python.sh'
import recorder from './recorder.py'
import redaction from './redaction.py'
import releases from './releases.py'
import removal from './removal.py'
import retryShell from './retry.sh'
import services from './services.py'
import snapshot from './snapshot.py'
import startConfiguredShell from './start-configured.sh'
import statuses from './statuses.py'
import timerShell from './timer.sh'
import traffic from './traffic.py'
import tryKubectlShell from './try-kubectl.sh'
import tunnel from './tunnel.py'
import unitShell from './unit.sh'
import wait from './wait.py'
import web from './web.py'
import writeConfigShell from './write-config.sh'

/** What a program may name in `from lib import …`. */
export const PYTHON_MODULES: Readonly<Record<string, string>> = {
  api,
  background,
  charts,
  command,
  containers,
  database,
  dependencies,
  dns,
  etcd,
  events,
  files,
  helm,
  history,
  images,
  kube,
  logs,
  managers,
  names,
  namespaces,
  netns,
  node,
  objects,
  pages,
  pods,
  presigned,
  probes,
  recorder,
  redaction,
  releases,
  removal,
  services,
  snapshot,
  statuses,
  traffic,
  tunnel,
  wait,
  web,
}

/** What a script may name in `source lib/….sh`. */
export const SHELL_LIBRARIES: Readonly<Record<string, string>> = {
  'chart-policy': chartPolicyShell,
  'check-drop-ins': checkDropInsShell,
  'check-image': checkImageShell,
  'containerd-alone': containerdAloneShell,
  'edit-config': editConfigShell,
  'file-part': filePartShell,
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
