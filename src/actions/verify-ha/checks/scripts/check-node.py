# Probes every node that Cilium knows, at its own address and at its health endpoint on the pod network, and other ports of nodes. Runs as
# `report`.
import asyncio, calendar, http.client, json, os, re, ssl, time

# Cilium answers GET /hello on this port, on the host and in each node's health endpoint.
HEALTH = 4240
LIMIT_SECONDS = 3
# A process can usually have 1,024 open files.
AT_ONCE = 500
# Keeps the answer below 2,500 bytes, however many nodes fail.
GROUPS, RANGES = 6, 5

def read(name):
    try:
        with open(os.path.join(os.environ['DIR'], name), errors='replace') as file:
            return file.read().strip()
    except OSError:
        return ''

def last_line(text):
    return (text.splitlines() or [''])[-1][:200]

async def fault(address, port):
    reader, writer = await asyncio.open_connection(address, port)
    try:
        if port != HEALTH:
            return ''
        writer.write(b'GET /hello HTTP/1.0\r\n\r\n')
        reply = (await reader.readline()).decode('latin-1').strip()
        return '' if reply.split(' ')[1:2] == ['200'] else 'answers ' + (reply[:40] or 'nothing')
    finally:
        writer.close()

async def probe(address, port, turn):
    """The reason of a failure, empty on success, and the duration in milliseconds."""
    if not address:
        return 'Cilium reports no address', 0
    async with turn:
        started = time.monotonic()
        try:
            why = await asyncio.wait_for(fault(address, port), LIMIT_SECONDS)
        except (asyncio.TimeoutError, TimeoutError):
            return 'no answer', 0
        except OSError as error:
            return (os.strerror(error.errno) if error.errno else str(error)).lower()[:60], 0
        return why, (time.monotonic() - started) * 1000

async def probe_all(targets):
    turn = asyncio.Semaphore(AT_ONCE)
    return await asyncio.gather(*(probe(address, port, turn) for address, port in targets))

def clock_ahead():
    """How far this node's clock is ahead of an API server's, in ms: 0 within a second, as HTTP dates have whole ones. None without an answer."""
    try:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(os.environ['RKE2_DATA'] + '/agent/server-ca.crt')
        # On agents, this is RKE2's load balancer. Without a certificate the answer is 401, which has a date too.
        connection = http.client.HTTPSConnection('127.0.0.1', 6443, timeout=5, context=context)
        connection.connect()
        sent = time.time()
        connection.request('GET', '/livez')
        date = calendar.timegm(time.strptime(connection.getresponse().headers['Date'], '%a, %d %b %Y %H:%M:%S GMT'))
        least, most = sent - date - 1, time.time() - date
        return round(max(least, 0) * 1000 + min(most, 0) * 1000)
    except (OSError, ValueError, TypeError, http.client.HTTPException):
        return None

def free_space():
    """The fullest of the disks with the data of RKE2, etcd and the kubelet."""
    data = os.environ['RKE2_DATA']
    disks = []
    for path in (data, data + '/agent/containerd', data + '/server/db', '/var/lib/kubelet'):
        if os.path.isdir(path):
            disk = os.statvfs(path)
            disks.append((round(disk.f_bavail * 100 / max(disk.f_blocks, 1), 1), path))
    percent, path = min(disks, default=(0, data))
    return {'freePercent': percent, 'path': path}

def encryption():
    """Disabled, IPsec or Wireguard, and to how many nodes WireGuard encrypts."""
    text = read('encryption')
    mode, peers = re.search(r'^Encryption: +(\w+)', text, re.M), re.search(r'Number of peers: +(\d+)', text)
    return {'mode': mode.group(1) if mode else '', 'peers': int(peers.group(1)) if peers else 0}

def address_in(node, key):
    return ((node.get(key) or {}).get('ipv4') or {}).get('ip')

known, error = [], ''
try:
    known = json.loads(read('nodes'))
except ValueError:
    error = last_line(read('error')) or 'no answer'
if not os.environ['AGENT']:
    error = 'no cilium-agent container is running here' + (': ' + last_line(read('error')) if read('error') else '')

# If the Cilium cluster is not called "default", names are "cluster/node".
nodes = {node.get('name', '').split('/')[-1]: node for node in known}
everyone = names_in(json.loads(os.environ['EXPECTED']))
own = next((at for at, name in enumerate(everyone) if nodes.get(name, {}).get('source') == 'local'), None)
# Beginning with the next one, so that in a large cluster each node has other neighbours.
others = everyone if own is None else everyone[own + 1:] + everyone[:own]
if own is not None:
    all_servers = json.loads(os.environ['SERVERS'])
    chosen = set(sorted(others, key=lambda name: name not in all_servers)[:int(os.environ['PEERS'])])
    others = [name for name in others if name in chosen]
# host: the node's own address; pod: an endpoint behind the pod network.
paths = [(name, path, address_in(nodes[name], key), HEALTH) for name in others if name in nodes
         for path, key in (('host', 'primary-address'), ('pod', 'health-endpoint-address'))]
# Servers have to be reached even before Cilium runs.
servers = {name: address for name, address in json.loads(os.environ['SERVERS']).items() if name in others}
addresses = {**servers, **{name: address for name, path, address, _ in paths if path == 'host' and address}}
needed, open_here = json.loads(os.environ['PORTS']), listening()
paths += [(name, 'port', addresses[name], port)
          for name, port in needed_ports(needed, open_here, servers, [name for name in others if name in addresses])]
loop = asyncio.new_event_loop()
answers = loop.run_until_complete(probe_all([target for _, _, *target in paths]))
# A busy machine or a weak link loses some packets: only those that never answer count.
silent = [at for at, (why, _) in enumerate(answers) if why == 'no answer']
for at, answer in zip(silent, loop.run_until_complete(probe_all([paths[at][2:] for at in silent]))):
    answers[at] = answer

failed, closed, blocked = {}, {}, {}
for (name, path, _, port), (why, _) in zip(paths, answers):
    if why and path == 'port':
        closed.setdefault((name, why), []).append(port)
    elif why:
        failed.setdefault((path, why), []).append(name)
for (name, why), ports in closed.items():
    blocked.setdefault((tuple(ports), why), []).append(name)
unknown = [] if error else [name for name in others if name not in nodes]
if unknown:
    failed['unknown', 'Cilium does not know it'] = unknown
broken = {name for names in failed.values() for name in names}
slowest = max(((took, name) for (name, path, *_), (_, took) in zip(paths, answers) if path == 'pod' and name not in broken),
              default=(0, ''))
groups = sorted(failed.items(), key=lambda group: -len(group[1]))[:GROUPS]
print(json.dumps({
    'agent': last_line(read('status')), 'error': error, 'isStopped': not os.environ['AGENT'],
    'reached': 0 if error else len(others) - len(broken),
    'failed': [{'path': path, 'why': why, 'count': len(names), 'to': ranges(names)[:RANGES]} for (path, why), names in groups],
    'listening': sorted(open_here.intersection(sum(needed.values(), []))),
    'blocked': [{'ports': ports, 'why': why, 'to': ranges(names)} for (ports, why), names in blocked.items()],
    'slowestMs': round(slowest[0], 3), 'slowestTo': slowest[1], 'certificates': certificates(), 'clockMs': clock_ahead(),
    'disk': free_space(), 'encryption': encryption(), 'end': True,
}, separators=(',', ':')))
