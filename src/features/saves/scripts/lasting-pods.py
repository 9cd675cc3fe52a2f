# Included before the programs that look at a cluster before and after a save, after pod-troubles.py.
import json, os, subprocess
NAMES = os.environ['NAMES'].split()
# The owners of the pods that were not ready before the save.
UNREADY_FILE = os.environ['OWN_DATA'] + '/unready-owners'

def items(path):
    return pages.items(path, 10, missing_ok=True)

def name_of(one):
    return '/'.join(filter(None, [one['metadata'].get('namespace'), one['metadata']['name']]))

def owner_of(pod):
    return (pod['metadata'].get('ownerReferences') or [pod['metadata']])[0]

def lasting_pods():
    """Those that are meant to run on, but for RKE2's static ones."""
    return [pod for pod in items('/api/v1/pods')
            if pod['spec'].get('restartPolicy', 'Always') == 'Always' and pod.get('status', {}).get('phase') not in ('Succeeded', 'Failed')
            and 'deletionTimestamp' not in pod['metadata'] and 'kubernetes.io/config.mirror' not in pod['metadata'].get('annotations', {})]

def few(names):
    return names[:5] + ['%d more' % (len(names) - 5)] if len(names) > 6 else names
