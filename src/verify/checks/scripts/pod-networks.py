# Included before check-policies.py: finds the network namespace of a pod on this machine, and works inside it.
import concurrent.futures, ctypes, os, socket

PORT = 8080
CLONE_NEWNET = 0x40000000
NETWORKS = '/run/netns'
libc = ctypes.CDLL(None, use_errno=True)
threads = concurrent.futures.ThreadPoolExecutor(8)

def inside(network, work, *arguments):
    """Moves the current thread into the network of a pod."""
    with open(os.path.join(NETWORKS, network)) as file:
        if libc.setns(file.fileno(), CLONE_NEWNET):
            raise OSError(ctypes.get_errno(), 'setns')
    return work(*arguments)

def has_address(address):
    """Binding it would not tell: Linux allows any address in a network without one, as that of a starting pod."""
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        # This sends nothing. It only chooses the route, and with it the source.
        probe.connect((address, PORT))
        return probe.getsockname()[0] == address

def listen(address):
    if not has_address(address):
        return None
    listener = socket.socket()
    listener.setblocking(False)
    listener.bind((address, PORT))
    listener.listen(16)
    return listener

def network_of(address):
    for network in os.listdir(NETWORKS):
        try:
            listener = threads.submit(inside, network, listen, address).result()
        except OSError:
            continue
        if listener:
            return network, listener
    raise SystemExit('no network on this machine has the address %s' % address)
