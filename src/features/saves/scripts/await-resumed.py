# Waits on a server, for at most WITHIN seconds, until the nodes NAMES and their pods are ready again. The API shows them as they were before
# the save until their kubelets report, so only what happened after SINCE counts. Runs after lasting-pods.py.
import json, os, time

SINCE = time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(int(os.environ['SINCE'])))

def missing_nodes():
    ready = {name_of(node): kube.condition(node, 'Ready') for node in items('/api/v1/nodes')}
    silent = [name for name in NAMES if (ready.get(name, {}).get('lastHeartbeatTime') or '') < SINCE]
    return [name + ' has sent no new heartbeat' for name in silent] or [name + ' is not Ready' for name in NAMES if ready[name]['status'] != 'True']

def has_restarted(pod):
    return all(c.get('state', {}).get('running', {}).get('startedAt', '') >= SINCE for c in pod['status'].get('containerStatuses', []))

def missing_pods():
    with open(UNREADY_FILE) as file:
        ignored = json.load(file)
    pods = [pod for pod in lasting_pods() if owner_of(pod)['uid'] not in ignored]
    return troubles(pods) or [name_of(pod) + ' has not started again' for pod in pods if not has_restarted(pod)]

wait.answer_missing(lambda: missing_nodes() or missing_pods())
