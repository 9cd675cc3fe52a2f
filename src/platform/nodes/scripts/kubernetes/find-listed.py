"""Answers with the positions in NAMES of the EBS volumes and the DNS names of load balancers that this cluster lists.

`retained` has those of the volumes with the reclaim policy Retain. `erased` counts all other PersistentVolumes.
"""

from lib import kube, node, pages

SECONDS = 10

listed = set()
retained = set()
erased = 0
try:
    for volume in pages.each('/api/v1/persistentvolumes', SECONDS):
        spec = volume['spec']
        # Kubernetes' former driver wrote aws://ZONE/ID.
        former = spec.get('awsElasticBlockStore', {}).get('volumeID', '').split('/')[-1]
        handle = spec.get('csi', {}).get('volumeHandle', former)
        listed.add(handle)
        if handle.startswith('vol-') and spec.get('persistentVolumeReclaimPolicy') == 'Retain':
            retained.add(handle)
        else:
            erased += 1
    for path in '/api/v1/services', '/apis/networking.k8s.io/v1/ingresses':
        for one in pages.each(path, SECONDS, missing_ok=True):
            for address in one.get('status', {}).get('loadBalancer', {}).get('ingress', []):
                listed.add(address.get('hostname', '').lower())
except kube.KubeError as error:
    node.fail(f'the API does not answer: {error}')
names = node.setting('NAMES').lower().split()
node.answer(
    {
        'listed': [at for at, name in enumerate(names) if name in listed],
        'retained': [at for at, name in enumerate(names) if name in retained],
        'erased': erased,
    }
)
