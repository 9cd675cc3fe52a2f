# Reads the database file of etcd, which answers no client if it was started without a quorum. The file is a tree of pages (etcd-io/bbolt,
# internal/common: page.go and meta.go). Nothing writes to it while there is no quorum.
import calendar, json, mmap, struct, time

MAGIC, BRANCH, LEAF, HEADER = 0xED0CDAED, 1, 2, 16

def open_buckets(path):
    """A function that gives the keys and values of a bucket, in order."""
    with open(path, 'rb') as file:
        data = memoryview(mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ))
    magic, _, size = struct.unpack_from('<III', data, HEADER)
    if magic != MAGIC:
        raise ValueError('it is not a database')
    def entries(page):
        kind, count = struct.unpack_from('<HH', page, 8)
        if kind not in (BRANCH, LEAF):
            raise ValueError('a page is damaged')
        for at in range(HEADER, HEADER + 16 * count, 16):
            if kind == BRANCH:
                yield from entries(data[struct.unpack_from('<8xQ', page, at)[0] * size:])
            else:
                offset, key, value = struct.unpack_from('<4xIII', page, at)
                entry = page[at + offset:]
                yield bytes(entry[:key]), entry[key:key + value]
    # Two pages name the root in turn. The later transaction counts.
    root, _ = max((struct.unpack_from('<16xQ24xQ', data, at + HEADER) for at in (0, size)), key=lambda meta: meta[1])
    buckets = dict(entries(data[root * size:]))
    def bucket(name):
        page = struct.unpack_from('<Q', buckets[name])[0]
        # A small bucket has its page in its value.
        return entries(data[page * size:] if page else buckets[name][16:])
    return bucket

def varint(message, at):
    number = shift = 0
    while True:
        number |= (message[at] & 127) << shift
        at, shift = at + 1, shift + 7
        if message[at - 1] < 128:
            return number, at

def field(message, number, *inner):
    """Of a protobuf message that has only integers and bytes."""
    at = 0
    while at < len(message):
        tag, at = varint(message, at)
        value, at = varint(message, at)
        if tag & 7 == 2:
            value, at = message[at:at + value], at + value
        if tag >> 3 == number:
            return field(value, *inner) if inner else value

def renewal(lease):
    """spec.renewTime in seconds. None if the Lease has none, or is encrypted."""
    if lease.startswith(b'k8s\0'):
        return field(lease[4:], 2, 2, 4, 1)
    text = lease.startswith(b'{') and json.loads(lease).get('spec', {}).get('renewTime')
    return calendar.timegm(time.strptime(text[:19], '%Y-%m-%dT%H:%M:%S')) if text else None

def read_database(path):
    bucket = open_buckets(path)
    revision, objects, written = 0, set(), None
    # The key is the revision, with a `t` after it for a deletion (etcd, server/storage/mvcc).
    for key, change in bucket(b'key'):
        revision, name = int.from_bytes(key[:8], 'big'), bytes(field(change, 1))
        if key[17:] == b't':
            objects.discard(name)
        elif name.startswith(b'/registry/'):
            objects.add(name)
            # etcd stores no times, but leases are renewed every few seconds.
            if b'/leases/kube-' in name:
                written = renewal(bytes(field(change, 5))) or written
    members = [json.loads(bytes(member)) for _, member in bucket(b'members')]
    return {'revision': revision, 'objects': len(objects), 'writtenAt': written}, members
