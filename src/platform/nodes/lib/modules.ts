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
  kube: kubeShell,
  ownership: ownershipShell,
  python: pythonShell,
  retry: retryShell,
  unit: unitShell,
}
