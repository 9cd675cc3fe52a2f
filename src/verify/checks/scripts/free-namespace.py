# Included before check-policies.py: creates its namespace, also while that of an earlier run still exists.
import calendar, json, re, time

# A run ends within two minutes.
ABANDONED_SECONDS = 600

def blocking_apis(there):
    """The aggregated APIs without which Kubernetes can't finish the deletion of this namespace, such as metrics.k8s.io/v1beta1."""
    found = [c.get('message', '') for c in there.get('status', {}).get('conditions', [])
             if c['type'] == 'NamespaceDeletionDiscoveryFailure' and c['status'] == 'True']
    return sorted(set(re.findall(r'[a-z0-9-]+(?:\.[a-z0-9-]+)+/v\w+', ' '.join(found))))

def free_namespace(api, name):
    """Creates `name`, or a similar one. Returns its name, and the APIs that keep the earlier one."""
    def post(this):
        body = {'apiVersion': 'v1', 'kind': 'Namespace', 'metadata': {'name': this}}
        status, text = api('POST', '/api/v1/namespaces', body)
        if status not in (201, 409):
            raise SystemExit('creating a namespace: HTTP %s %s' % (status, text[:300]))
        return status == 201
    if post(name):
        return name, []
    status, text = api('GET', '/api/v1/namespaces/' + name)
    there = json.loads(text) if status == 200 else {}
    meta = there.get('metadata', {})
    created = meta.get('creationTimestamp')
    age = time.time() - calendar.timegm(time.strptime(created, '%Y-%m-%dT%H:%M:%SZ')) if created else 0
    if 'deletionTimestamp' not in meta and age > ABANDONED_SECONDS:
        api('DELETE', '/api/v1/namespaces/' + name)
    other = '%s-%x' % (name, int(time.time() * 1000))
    post(other)
    return other, blocking_apis(there)
