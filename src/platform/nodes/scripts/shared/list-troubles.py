"""Prints why pods of the system are not ready."""

from lib import kube, pages, pods

try:
    found = pages.items('/api/v1/namespaces/kube-system/pods', 8)
    # Finished jobs are never ready again.
    for line in pods.troubles([pod for pod in found if pod.get('status', {}).get('phase') != 'Succeeded']):
        print(line)
except kube.KubeError as error:
    print(error)
