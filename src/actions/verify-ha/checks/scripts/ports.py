# Which TCP ports this node should reach on others. Included before other programs.
import re

# In a large cluster, each node tries the servers and this many others.
NEIGHBOURS = 20

def listening():
    """TCP ports on which this node accepts connections from other machines."""
    found = set()
    for name in ('/proc/net/tcp', '/proc/net/tcp6'):
        try:
            with open(name) as file:
                # Number, local address and port, remote ones, state: 0A is LISTEN. The endings are those of 127.0.0.1 and ::1.
                found.update(int(port, 16) for host, port in re.findall(r'^ *\d+: (\w+):(\w{4}) \S+ 0A ', file.read(), re.M)
                             if not host.endswith(('0100007F', '0001000000')))
        except OSError:
            pass
    return found

def needed_ports(needed, own, servers, others):
    """Nodes and ports. A feature that is off here is off everywhere, and only members of etcd need its ports."""
    between_servers, between_all = ([port for port in needed[which] if port in own] for which in ('between servers', 'between all'))
    return [(name, port) for name in servers for port in needed['on servers'] + between_servers + between_all] + \
           [(name, port) for name in others[:NEIGHBOURS] if name not in servers for port in between_all]
