# Lists the objects of Kubernetes in this server's etcd. Included before other programs.
import base64, hashlib, json, os, ssl
from http.client import HTTPException, HTTPSConnection

def etcd(path, **request):
    """RKE2's etcd has its JSON gateway on 2382; without that listener it is on 2379."""
    tls = os.environ['RKE2_DATA'] + '/server/tls/etcd/'
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(tls + 'server-ca.crt')
    context.load_cert_chain(tls + 'client.crt', tls + 'client.key')
    for name in {'key', 'range_end'} & set(request):
        request[name] = base64.b64encode(request[name].encode()).decode()
    for port in 2382, 2379:
        connection = HTTPSConnection('127.0.0.1', port, timeout=60, context=context)
        try:
            connection.request('POST', '/v3/' + path, json.dumps(request))
            response = connection.getresponse()
            body = response.read().decode()
        except (OSError, HTTPException) as error:
            fault = error
            continue
        if response.status == 200:
            return json.loads(body)
        raise SystemExit('etcd refused the request: ' + body[:200])
    raise SystemExit('etcd does not answer: %s' % fault)

def current_revision():
    """Needs a quorum, so a member that is cut off does not pass its old data for current."""
    return int(etcd('kv/range', key='/')['header']['revision'])

def hex_hash(data):
    return hashlib.sha256(data).hexdigest()

def list_objects(revision):
    """The hash of each object at a revision, by its key."""
    objects, start = {}, '/registry/'
    while True:
        page = etcd('kv/range', key=start, range_end='/registry0', revision=revision, limit=500)
        for item in page.get('kvs', []):
            key = base64.b64decode(item['key']).decode()
            objects[key] = hex_hash(base64.b64decode(item.get('value', '')))
        if not page.get('more'):
            return objects
        start = key + '\0'

def kind_of(key):
    parts = key.split('/')
    return parts[3] + '.' + parts[2] if '.' in parts[2] else {'minions': 'nodes'}.get(parts[2], parts[2])

def summarize(objects):
    """The same as snapshot-content.ts computes from a file."""
    kinds = {}
    for key, value in objects.items():
        kinds.setdefault(kind_of(key), []).append(hex_hash((key + ' ' + value).encode()))
    return {kind: {'count': len(hashes), 'hash': hex_hash(''.join(sorted(hashes)).encode())[:16]} for kind, hashes in kinds.items()}
