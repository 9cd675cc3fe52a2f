# Starts pods on this server with a network policy, connects them with one another, and deletes them. Runs as `measure`.
# The pods only sleep, so that no image has to be pulled: this program connects from within their networks.
import http.client, json, os, re, signal, socket, ssl, sys, time

# On one machine, a connection takes less than a millisecond.
CONNECT_SECONDS = 0.5
tls = os.environ['RKE2_DATA'] + '/server/tls/'
namespace = None
deadline = time.monotonic() + int(os.environ['WITHIN'])
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
context.load_verify_locations(tls + 'server-ca.crt')
context.load_cert_chain(tls + 'client-admin.crt', tls + 'client-admin.key')

def api(method, path, body=None):
    connection = http.client.HTTPSConnection('127.0.0.1', 6443, timeout=20, context=context)
    try:
        connection.request(method, path, json.dumps(body) if body else None, {'Content-Type': 'application/json'})
        answer = connection.getresponse()
        return answer.status, answer.read().decode()
    finally:
        connection.close()

def pause_image():
    """Every node has it, as each pod needs one. containerd's configuration names it, in a place that depends on its version."""
    try:
        with open(os.environ['RKE2_DATA'] + '/agent/etc/containerd/config.toml') as file:
            found = re.search(r'''^\s*sandbox(?:_image)? *= *["']([^"']+)''', file.read(), re.M)
    except OSError:
        found = None
    return found.group(1) if found else 'index.docker.io/rancher/mirrored-pause:3.6'

def until(what, attempt):
    """The first result that is not None."""
    while True:
        result, reason = attempt()
        if result is not None:
            return result
        if time.monotonic() > deadline:
            raise SystemExit('%s: %s' % (what, reason))
        time.sleep(0.1)

def create(path, body):
    """Tries again, since pods need the service account of their namespace."""
    def attempt():
        status, text = api('POST', path, body)
        return True if status == 201 else None, 'HTTP %s %s' % (status, text[:300])
    until('creating a ' + body['kind'], attempt)

def address_of(pod):
    def attempt():
        status = json.loads(api('GET', '%s/pods/%s' % (namespace, pod))[1]).get('status', {})
        waiting = [c['state']['waiting'].get('reason', '') for c in status.get('containerStatuses', []) if 'waiting' in c.get('state', {})]
        return status.get('podIP') if status.get('phase') == 'Running' else None, ' '.join([status.get('phase', '')] + waiting)
    return until('pod ' + pod, attempt)

def hang_up(listener):
    """The kernel answers by itself, until too many connections wait to be accepted."""
    try:
        while True:
            listener.accept()[0].close()
    except BlockingIOError:
        pass

def connects(address):
    try:
        socket.create_connection((address, PORT), CONNECT_SECONDS).close()
        return True
    except OSError:
        return False

signal.signal(signal.SIGTERM, lambda *_: sys.exit('stopped'))
try:
    name, broken = free_namespace(api, os.environ['NAMESPACE'])
    namespace = '/api/v1/namespaces/' + name
    pods = json.loads(os.environ['PODS'])
    for pod in pods:
        pod['spec']['containers'][0]['image'] = pause_image()
        create(namespace + '/pods', pod)
    addresses = {pod['metadata']['name']: address_of(pod['metadata']['name']) for pod in pods}
    networks = {name: network_of(address) for name, address in addresses.items()}

    def measure_routes():
        """Whether each pair of pods connects, all at once."""
        routes = json.loads(os.environ['ROUTES'])
        measured = list(threads.map(lambda route: inside(networks[route[0]][0], connects, addresses[route[1]]), routes))
        for _, listener in networks.values():
            hang_up(listener)
        return measured

    create('/apis/cilium.io/v2/namespaces/%s/ciliumnetworkpolicies' % name, json.loads(os.environ['POLICY']))
    # Cilium applies it within a second.
    latest = time.monotonic() + 15
    while True:
        connected = measure_routes()
        if connected == json.loads(os.environ['ALLOWED']) or time.monotonic() > latest:
            break
        time.sleep(0.1)
    print(json.dumps({'connected': connected, 'broken': broken, 'end': True}))
finally:
    # Its pods and policy go with it.
    if namespace:
        api('DELETE', namespace)
