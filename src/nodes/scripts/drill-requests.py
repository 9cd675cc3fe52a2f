# Sends requests to the API in the background, and logs their results. Runs after request-loop.py.
import calendar, itertools

TIMEOUT, PAUSE = float(os.environ['REQUEST_TIMEOUT']), float(os.environ['PAUSE'])
ADDRESS, BALANCER = os.environ['ADDRESS'], os.environ['BALANCER']
CONFIG_MAP = '/api/v1/namespaces/kube-system/configmaps/' + os.environ['CONFIG_MAP']
LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/'
ETCD = os.environ['RKE2_DATA'] + '/server/tls/etcd/'
BALANCER_TIMEOUT = 3

def identity(authority, certificate, key):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(authority)
    context.load_cert_chain(certificate, key)
    return context

admin = identity(*(DIR + '/' + name for name in ('certificate-authority-data', 'client-certificate-data', 'client-key-data')))
etcd = identity(*(ETCD + name for name in ('server-ca.crt', 'client.crt', 'client.key')))

def request(method, path, body=None, address=ADDRESS, name=None, port=6443, context=admin, timeout=TIMEOUT, if_missing=None):
    """The JSON of the answer, or None. Each request has a connection of its own, as those of new clients have."""
    started = time.monotonic()
    connection = http.client.HTTPConnection(name or address, port)
    try:
        connection.sock = socket.create_connection((address, port), timeout)
        connection.sock = context.wrap_socket(connection.sock, server_hostname=name or address)
        connection.request(method, path, body, {'Content-Type': 'application/merge-patch+json'} if body else {})
        answer = connection.getresponse()
        text = answer.read()
        if answer.status == 404:
            return if_missing
        return json.loads(text) if answer.status == 200 and time.monotonic() - started < timeout else None
    except (OSError, ValueError, http.client.HTTPException):
        return None
    finally:
        connection.close()

# The ConfigMap keeps only so many numbers, as etcd stores all of it again for each write.
KEPT = 50
numbers, lock = itertools.count(1), threading.Lock()
# Accepted writes that it must have; those to delete from it; and the highest that ever was among these.
kept, spent, floor = set(), [], 0

def write(address=ADDRESS, **route):
    """Adds a key with the next number. The answer has all keys, so it shows whether those that were accepted before are still there."""
    global kept, spent, floor
    with lock:
        number, expected = next(numbers), set(kept)
        data = {'at': str(round(time.time())), str(number): '', **{str(one): None for one in spent}}
    started = time.monotonic()
    answer = request('PATCH', CONFIG_MAP, json.dumps({'data': data}), address, if_missing={}, **route)
    note_request('write', answer, started, number, 'to', address)
    if answer is None:
        return
    present = {int(key) for key in answer.get('data', {}) if key.isdigit()}
    with lock:
        for lost in sorted((expected & kept) - present):
            note('write', 'lost', 0, lost)
            kept.remove(lost)
        if answer:
            kept.add(number)
        spent = sorted(present)[:-KEPT]
        floor = max([floor, *spent])
        kept = {one for one in kept if one > floor}

def read(kind='read', **route):
    started = time.monotonic()
    note_request(kind, request('GET', CONFIG_MAP, **route), started)

def through_balancer(period, action, **arguments):
    """Takes turns between its addresses, or without a load balancer between those of the servers."""
    addresses = itertools.cycle(os.environ['ADDRESSES'].split() or [BALANCER])
    start(at_rate, period, lambda: action(address=next(addresses), name=BALANCER, timeout=BALANCER_TIMEOUT, **arguments))

def seconds(stamp):
    """Seconds since the epoch, of a time such as 2026-01-02T03:04:05.678901Z."""
    date, _, fraction = stamp.rstrip('Z').partition('.')
    return calendar.timegm(time.strptime(date, '%Y-%m-%dT%H:%M:%S')) + float('0.' + (fraction or '0'))

seen = {}

def watch_lease(name):
    """Notes a new holder, and for how many ms the lease had not been renewed when it took over."""
    spec = (request('GET', LEASES + name) or {}).get('spec', {})
    if not spec.get('holderIdentity') or not spec.get('renewTime'):
        return
    before, seen[name] = seen.get(name), spec
    if before and before['holderIdentity'] != spec['holderIdentity']:
        idle = seconds(spec.get('acquireTime') or spec['renewTime']) - seconds(before['renewTime'])
        note('lease', name, str(max(0, round(idle * 1000))))

def watch_leader():
    """Notes when this server's member of etcd knows of no leader any more, and when of a new one."""
    answer = request('POST', '/v3/maintenance/status', '{}', address='127.0.0.1', port=2382, context=etcd)
    leader = answer and answer.get('leader', '-')
    if leader and leader != seen.get('leader'):
        note('leader', leader)
        seen['leader'] = leader

def owner():
    """The id of the ConfigMap, which another drill may have replaced."""
    return (request('GET', CONFIG_MAP) or {}).get('metadata', {}).get('uid')

def repeat(pause, action, *arguments):
    while True:
        action(*arguments)
        time.sleep(pause)

def watch_drill():
    start(repeat, PAUSE, write)
    start(repeat, PAUSE, read)
    start(repeat, 0.2, watch_leader)
    for lease in os.environ['LEASES'].split():
        start(repeat, 1, watch_lease, lease)
    if BALANCER:
        through_balancer(0.1, read, kind='balancer')
        # One server whose API hangs is no outage: a write counts if any of them accepts it.
        through_balancer(0.5, write)

detach()
own = owner()
# A change may take hours, and restarts this server too.
if os.environ['CHANGE']:
    through_balancer(0.2, write)
else:
    watch_drill()
wait_until_over()
# Nobody has stopped it, as after a cancellation. The pod of the drill is deleted with its ConfigMap.
if own and owner() == own:
    request('DELETE', CONFIG_MAP)
