# Reduces what fetch-cluster.py has read, as 6 nodes already have 60 kB.
import collections, json, os

fetched, first_at, again, second_at, relay = read_cluster()

def load(name):
    return fetched[name] or None

def millis(text):
    return int(kube.parse_time(text) * 1000)

def is_fresh(lease):
    spec = lease.get('spec', {})
    # 2 s for clocks that differ between nodes
    return first_at - millis(spec.get('renewTime')) <= spec.get('leaseDurationSeconds', 0) * 1000 + 2000

leases = load('leases').get('items', [])
heartbeats = {l['metadata']['name']: l for l in leases if l['metadata']['namespace'] == 'kube-node-lease'}
system = [l for l in leases if l['metadata']['namespace'] == 'kube-system']
identities = [l for l in system if 'apiserver.kubernetes.io/identity' in l['metadata'].get('labels', {})]

def reading(lease):
    spec = lease.get('spec', {})
    return {'holder': spec.get('holderIdentity') or '', 'renewed': millis(spec.get('renewTime')),
            'transitions': spec.get('leaseTransitions', 0)}

def is_running(identity):
    """An API server renews its lease every 10 s, and it lasts an hour (kubernetes, IdentityLeaseRenewIntervalPeriod)."""
    return first_at - reading(identity)['renewed'] <= 60000

def lease_of(lease):
    name = lease['metadata']['name']
    return {'name': name, 'duration': lease.get('spec', {}).get('leaseDurationSeconds', 0),
            'first': reading(lease), 'second': reading(again[name]) if name in again else None}

def taint_of(text):
    """key=value:Effect, or key:Effect"""
    rest, effect = text.rsplit(':', 1)
    key, _, value = rest.partition('=')
    return key, value, effect

# The expected labels and taints by node name.
expected = {}
for marks in json.loads(os.environ['EXPECTED']):
    expected.update((name, marks) for name in names_in(marks['names']))

def lacks_of(node):
    """Indexes of the missing ones, in the list of expected labels and taints."""
    marks = expected.get(node['metadata']['name'], {'labels': [], 'taints': []})
    labels = {'%s=%s' % pair for pair in node['metadata'].get('labels', {}).items()}
    taints = {(t['key'], t.get('value', ''), t['effect']) for t in node.get('spec', {}).get('taints', [])}
    there = [label in labels for label in marks['labels']] + [taint_of(t) in taints for t in marks['taints']]
    return [place for place, found in enumerate(there) if not found]

def node_of(node):
    meta, spec, name = node['metadata'], node.get('spec', {}), node['metadata']['name']
    conditions = {c['type']: c['status'] for c in node.get('status', {}).get('conditions', [])}
    harmful = [t for t in conditions if t.endswith('Pressure') or t == 'NetworkUnavailable']
    prefix = 'node-role.kubernetes.io/'
    return {
        'ready': conditions.get('Ready', 'Unknown'),
        'version': node.get('status', {}).get('nodeInfo', {}).get('kubeletVersion', ''),
        'roles': sorted(l[len(prefix):] for l in meta.get('labels', {}) if l.startswith(prefix)),
        'lacks': lacks_of(node),
        'voter': conditions.get('EtcdIsVoter', ''),
        'problems': sorted(t for t in harmful if conditions[t] == 'True'),
        'cordoned': bool(spec.get('unschedulable')),
        'stale': name not in heartbeats or not is_fresh(heartbeats[name]),
    }

# Groups nodes with the same state, so that a thousand of them fit into an answer.
groups, nodes = {}, load('nodes').get('items', [])
for node in nodes:
    groups.setdefault(json.dumps(node_of(node)), []).append(node['metadata']['name'])

def rollout(workload, desired, updated, available):
    if workload is None:
        return None
    status = workload.get('status', {})
    # Until the controller has seen the latest spec, its numbers are for the old one.
    current = status.get('observedGeneration', 0) >= workload['metadata'].get('generation', 0)
    return {'desired': desired(workload), 'updated': status.get(updated, 0) if current else 0,
            'available': status.get(available, 0)}

def blocking_taints(node):
    """Keys of taints that keep pods away."""
    return sorted({t['key'] for t in node.get('spec', {}).get('taints', []) if t['effect'] in ('NoSchedule', 'NoExecute')})

taints = collections.Counter(tuple(blocking_taints(node)) for node in nodes)

def hubble(config):
    """The status of the relay. 64-bit numbers are strings, and zeros are omitted (api/v1/observer/observer.proto)."""
    relays, status = load('relays').get('items', []), json.loads(relay.get('status') or '{}')
    return {'enabled': config.get('enable-hubble') == 'true', 'relay': bool(relays), 'unready': find_troubles(relays),
            'nodes': sorted({pod['spec']['nodeName'] for pod in relays if 'nodeName' in pod['spec']}),
            'answers': bool(status), 'flows': int(status.get('num_flows', 0)) if '"flow"' in relay.get('flow', '') else 0,
            'connected': status.get('num_connected_nodes', 0), 'unavailable': status.get('unavailable_nodes', []),
            'error': (relay.get('error', '').strip().splitlines() or [''])[-1][:200]}

def has_argument(text):
    """RKE2 writes its arguments on each node, those of its configuration files included."""
    return any(text in node['metadata'].get('annotations', {}).get('rke2.io/node-args', '') for node in nodes)

# Only `disable` takes the names of charts.
WITHOUT_INGRESS = '"--ingress-controller","none"', 'rke2-ingress-nginx', 'rke2-traefik'

config = (load('config') or {}).get('data') or {}
pods = load('pods').get('items', []) + load('operators').get('items', [])
print(json.dumps({
    'nodes': [dict(json.loads(key), names=ranges(names)) for key, names in groups.items()],
    'hardened': has_argument('"--profile","cis'),
    'ingress': bool((load('ingress-classes') or {}).get('items')) or not any(map(has_argument, WITHOUT_INGRESS)),
    'taints': sorted(taints),
    'taintCounts': [taints[keys] for keys in sorted(taints)],
    'leases': {'firstAt': first_at, 'secondAt': second_at, 'list': [lease_of(l) for l in system if l not in identities],
               'disabled': find_disabled(nodes),
               'apiServers': sorted(l['metadata']['labels'].get('kubernetes.io/hostname', '') for l in identities if is_running(l))},
    'cilium': {
        'daemonset': rollout(load('daemonset'), lambda workload: workload.get('status', {}).get('desiredNumberScheduled', 0),
                             'updatedNumberScheduled', 'numberAvailable'),
        'operator': rollout(load('operator'), lambda workload: workload['spec'].get('replicas', 1),
                            'updatedReplicas', 'availableReplicas'),
        'unready': find_troubles(pods),
        'wireguard': config.get('enable-wireguard') == 'true', 'ipsec': config.get('enable-ipsec') == 'true',
        'enforces': config.get('enable-policy') != 'never' and config.get('policy-audit-mode') != 'true',
        'routing': 'native' if config.get('routing-mode') == 'native' else config.get('tunnel-protocol', 'vxlan'),
        'tunnelPort': int(config.get('tunnel-port') or 0),
        'hubble': hubble(config),
    },
    'end': True,
}, separators=(',', ':')))
