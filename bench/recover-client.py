# A user of the API, on a server: `fill N` creates ConfigMaps, `hash` prints their number and hash, `write` logs writes until it is stopped.
import hashlib, http.client, json, ssl, sys, time
from concurrent.futures import ThreadPoolExecutor

TLS = '/var/lib/rancher/rke2/server/tls/'
context = ssl.create_default_context(cafile=TLS + 'server-ca.crt')
context.load_cert_chain(TLS + 'client-admin.crt', TLS + 'client-admin.key')

def connect(timeout=60):
    return http.client.HTTPSConnection('127.0.0.1', 6443, context=context, timeout=timeout)

def call(api, method, namespace, body=None):
    api.request(method, '/api/v1/namespaces/%s/configmaps' % namespace, body, {'content-type': 'application/json'})
    response = api.getresponse()
    text = response.read()
    if response.status >= 300:
        raise OSError(text)
    return json.loads(text)

def create(api, namespace, name):
    data = {'text': hashlib.sha512(name.encode()).hexdigest() * 4}
    call(api, 'POST', namespace, json.dumps({'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': name}, 'data': data}).encode())

def fill(first):
    api = connect()
    for number in range(first, int(sys.argv[2]), 8):
        create(api, 'default', 'object-%06d' % number)

if sys.argv[1] == 'fill':
    list(ThreadPoolExecutor(8).map(fill, range(8)))
elif sys.argv[1] == 'hash':
    items = sorted(json.dumps(item, sort_keys=True) for item in call(connect(), 'GET', 'default')['items'])
    print(len(items), hashlib.sha256(''.join(items).encode()).hexdigest())
else:
    with open('/run/writes', 'w', buffering=1) as log:
        while True:
            try:
                create(connect(5), 'kube-public', 'write-%d' % (time.time() * 1000))
                print('ok', time.time(), file=log)
            except (OSError, http.client.HTTPException):
                print('failed', time.time(), file=log)
            time.sleep(0.25)
