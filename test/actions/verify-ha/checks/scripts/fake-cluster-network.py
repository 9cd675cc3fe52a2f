"""Builds a node with two pods in real network namespaces, and runs the commands in its arguments there.

It needs namespaces of its own for the network, mounts and processes. The API and the DNS servers are addresses of the node.
"""

import os
import shutil
import socket
import ssl
import subprocess
import sys
import threading
from contextlib import suppress
from pathlib import Path

HOME = Path(os.environ['FAKE'])
PEM = '/var/lib/rancher/rke2/server/tls/client-admin.crt'
NAMES = {
    b'kubernetes.default.svc.shop.internal': '10.43.0.1',
    b'test.a.svc.shop.internal': '10.43.7.7',
    b'balancer.example': '10.8.0.9',
}
# The servers .54 and .55 have lost their upstream and the API.
RESOLVERS = ['10.42.9.53', '10.42.9.54', '10.42.9.55', '10.8.0.2']
PAUSE = f"""#!{sys.executable} -IS
import os, signal, sys
os.chroot(sys.argv[1])
print(flush=True)
signal.pause()
"""
NETWORK = """
echo 1 >/proc/sys/net/ipv4/ip_forward
for range in 10.9.0.0/24 10.8.0.0/24 10.42.9.0/24; do ip route add local $range dev lo; done
rm -f /etc/resolv.conf; echo nameserver 10.8.0.2 >/etc/resolv.conf
nft -f - <<END
table ip test {
  chain faults { type filter hook prerouting priority -300; }
  chain services {
    type nat hook prerouting priority -100
    ip daddr 10.43.7.7 dnat to 10.42.2.2
    ip daddr 10.43.0.10 dnat to 10.42.9.53
    ip daddr 10.43.0.1 tcp dport 443 dnat to 10.9.0.1:6443
    tcp dport 31000 dnat to 10.42.2.2:61080
  }
}
END
"""


def run(script):
    subprocess.run(['bash', '-ec', script], check=True)


def start_pod(name, net):
    root = HOME / name
    for folder in 'etc', 'account':
        (root / folder).mkdir(parents=True)
    (root / 'etc/resolv.conf').write_text(
        'search a.svc.shop.internal svc.shop.internal\nnameserver 10.43.0.10\n'
    )
    (root / 'account/token').write_text('valid')
    shutil.copy(PEM, root / 'account/ca.crt')
    env = {**os.environ, 'RKE2_ACTION_TEST': name}
    pod = subprocess.Popen(['unshare', '--net', HOME / 'pause', root], env=env, stdout=subprocess.PIPE)
    pod.stdout.readline()
    run(f"""
ip link add pod-{name} up type veth peer name eth0 netns {pod.pid}
ip address add {net}.1/24 dev pod-{name}
nsenter -t {pod.pid} -n ip -batch - <<END
link set lo up
link set eth0 up
address add {net}.2/24 dev eth0
route add default via {net}.1 mtu 1450
END""")


def resolve(server, query):
    name = bytes(byte if byte > 32 else 46 for byte in query[13:-5])
    address = None if server.endswith('55') and name.startswith(b'test') else NAMES.get(name)
    code = 2 if server.endswith('54') and name.endswith(b'example') else 0 if address else 3
    record = b'' if code else bytes.fromhex('c00c000100010000001e0004') + socket.inet_aton(address)
    return query[:2] + bytes([0x81, code, 0, 1, 0, not code, 0, 0, 0, 0]) + query[12:] + record


def dns_udp(listener):
    query, sender = listener.recvfrom(512)
    listener.sendto(resolve(listener.getsockname()[0], query), sender)


def dns_tcp(listener):
    with listener.accept()[0] as connection:
        answer = resolve(connection.getsockname()[0], connection.recv(512)[2:])
        connection.sendall(len(answer).to_bytes(2, 'big') + answer)


def api(listener):
    with tls.wrap_socket(listener.accept()[0], server_side=True) as connection:
        connection.sendall(
            b'HTTP/1.0 %d -\r\n\r\n' % (200 if b'Bearer valid' in connection.recv(999) else 401)
        )


def serve(handle, listener):
    def loop():
        while True:
            with suppress(OSError):
                handle(listener)

    threading.Thread(target=loop, daemon=True).start()


tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(PEM)
(HOME / 'pause').write_text(PAUSE)
(HOME / 'pause').chmod(0o755)
run(NETWORK)
start_pod('a', '10.42.1')
start_pod('b', '10.42.2')
for resolver in RESOLVERS:
    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.bind((resolver, 53))
    serve(dns_udp, udp)
serve(dns_tcp, socket.create_server(('', 53)))
for port in 6443, 10250:
    serve(api, socket.create_server(('', port)))
for command in sys.argv[1:]:
    run(command)
