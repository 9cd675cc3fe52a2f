# Reads Tailscale's path to other nodes, and sends the largest packet that fits to a pod on each. Runs as `report`.
import json, os, re, socket, subprocess, threading

# Keeps the answer below 2,500 bytes.
SHOWN = 8

def is_in_pod_network(endpoint):
    """Whether Cilium carries packets to this ADDRESS:PORT."""
    route = subprocess.run(['ip', 'route', 'get', endpoint.rpartition(':')[0].strip('[]')], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    return b' dev cilium_host ' in route.stdout

def find_looped():
    """The addresses of the peers whose path leads through the pod network. A ping may not show it: the relay answers, too."""
    try:
        done = subprocess.run(['tailscale', 'status', '--json'], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, timeout=10)
        known = (json.loads(done.stdout.decode()).get('Peer') or {}).values()
    except (OSError, ValueError, subprocess.TimeoutExpired):
        return set()
    own = set(peers.values())
    return {address for peer in known for address in own.intersection(peer.get('TailscaleIPs') or [])
            if peer.get('CurAddr') and is_in_pod_network(peer['CurAddr'])}

def path_to(address):
    """`direct`, `relay`, `loop`, or empty without an answer. Tailscale needs some packets until it finds a direct path."""
    try:
        done = subprocess.run(['tailscale', 'ping', '--c=6', '--timeout=3s', address], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, timeout=40)
    except (OSError, subprocess.TimeoutExpired):
        return ''
    ways = re.findall(r'^pong from .* via (\S+)', done.stdout.decode(errors='replace'), re.M)
    if not ways:
        return ''
    return 'relay' if ways[-1].startswith(('DERP', 'peer-relay')) else 'loop' if is_in_pod_network(ways[-1]) else 'direct'

def checksum(data):
    total = sum(data[at] << 8 | data[at + 1] for at in range(0, len(data), 2))
    while total >> 16:
        total = (total & 0xffff) + (total >> 16)
    return ~total & 0xffff

# Of linux/in.h, which Python does not name.
IP_MTU_DISCOVER, IP_PMTUDISC_DO, IP_MTU = 10, 2, 14

def largest_to(address):
    """The size of the largest packet for which there is a route, in bytes."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_DO)
        probe.connect((address, 9))
        return probe.getsockopt(socket.IPPROTO_IP, IP_MTU)

def echoes(address, size):
    """Whether an ICMP echo of this size comes back in one piece."""
    mark = os.urandom(4)
    # IP has a header of 20 bytes, ICMP one of 8.
    body = mark + b'x' * (size // 2 * 2 - 28)
    request = b'\x08\x00' + checksum(b'\x08\x00\x00\x00' + body).to_bytes(2, 'big') + body
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP) as probe:
        probe.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_DO)
        probe.settimeout(3)
        for _ in range(3):
            try:
                probe.sendto(request, (address, 0))
                while True:
                    answer = probe.recv(65_535)
                    if answer[20:21] == b'\x00' and answer[24:28] == mark:
                        return True
            except OSError:
                pass
    return False

peers = json.loads(os.environ['PEERS'])
pods = {}
try:
    with open(os.path.join(os.environ['DIR'], 'nodes')) as file:
        pods = {node['name'].split('/')[-1]: ((node.get('health-endpoint-address') or {}).get('ipv4') or {}).get('ip')
                for node in json.load(file)}
except (OSError, ValueError, KeyError):
    pass
found, in_loop = {}, find_looped()

def measure(name, address):
    way, pod = 'loop' if address in in_loop else path_to(address), pods.get(name)
    size, whole = 0, None
    if way and pod:
        try:
            size = largest_to(pod)
            # Another check covers pods that don't answer at all.
            whole = echoes(pod, size) if echoes(pod, 84) else None
        except OSError:
            pass
    # Without a route to the pod, the size is that of the default route.
    found[name] = (way, 0 if whole is None else size, whole)

threads = [threading.Thread(target=measure, args=peer) for peer in peers.items()]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()

def names(matches):
    return sorted(name for name, result in found.items() if matches(*result))

silent, relayed = names(lambda way, *_: not way), names(lambda way, *_: way == 'relay')
looped = names(lambda way, *_: way == 'loop')
lost, whole = names(lambda *result: result[2] is False), names(lambda *result: result[2] is True)
print(json.dumps({
    'direct': len(found) - len(silent) - len(relayed) - len(looped),
    'relayed': relayed[:SHOWN], 'silent': silent[:SHOWN], 'looped': looped[:SHOWN],
    'lost': lost[:SHOWN], 'whole': len(whole), 'bytes': max((size for _, size, _ in found.values()), default=0), 'end': True,
}, separators=(',', ':')))
