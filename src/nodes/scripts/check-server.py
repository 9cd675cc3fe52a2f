# Reduces what check-server.sh fetched, as `report`.
import calendar, http.client, socket, ssl, time
from concurrent.futures import ThreadPoolExecutor

errors = []

def answer(name):
    """The JSON of a response with status 200, or None. Then the reason is added to `errors`."""
    code = read(name + '.code')
    try:
        body = json.loads(read(name)) or {}
    except ValueError:
        body = {}
    if code == '200':
        return body
    message = body.get('message') or body.get('reason') or read(name + '.error') or 'HTTP ' + code
    errors.append((name + ': ' + message)[:160])
    return None

def metric(name):
    found = re.search('^' + name + r' (\S+)$', read('metrics'), re.M)
    return float(found.group(1)) if found else 0

def latency(name):
    """A histogram's quantiles in ms, interpolated as Prometheus does. Those of peers are added up."""
    counts = {}
    for limit, count in re.findall('^' + name + r'_bucket\{.*?le="([^"]+)"\} (\S+)$', read('metrics'), re.M):
        counts[float(limit)] = counts.get(float(limit), 0) + float(count)
    total = max(counts.values(), default=0)
    def quantile(share):
        lower, before = 0, 0
        for limit, count in sorted(counts.items()):
            if total and count >= share * total:
                # Without an upper limit, the last one is the most that is known.
                return lower if limit == float('inf') else lower + (limit - lower) * (share * total - before) / (count - before)
            lower, before = limit, count
        return 0
    return {'count': int(total), 'medianMs': round(quantile(0.5) * 1000, 1), 'p99Ms': round(quantile(0.99) * 1000, 1)}

def status_of(item):
    head = item['header']
    return {
        'clusterId': head['cluster_id'], 'memberId': head['member_id'],
        'leader': item.get('leader', ''), 'term': item.get('raftTerm', ''),
        'applied': int(item.get('raftAppliedIndex', 0)), 'version': item.get('version', ''),
        'learner': item.get('isLearner', False), 'dbSize': int(item.get('dbSize', 0)),
        'errors': item.get('errors', []),
    }

def member_of(item):
    return {'id': item['ID'], 'name': item.get('name', ''), 'learner': item.get('isLearner', False),
            'peer': re.sub(r'^\w+://|:\d+$', '', (item.get('peerURLs') or [''])[0])}

def alarm_of(item):
    kind = item.get('alarm', 'NONE')
    return {1: 'NOSPACE', 2: 'CORRUPT'}.get(kind, str(kind)) + ' ' + str(item.get('memberID', ''))

def clock_of(peer):
    """How far the clock of another member is ahead of this server's, in ms. etcd compares clocks by the same endpoint. None without an answer."""
    tls = os.environ['RKE2_DATA'] + '/server/tls/etcd/'
    try:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(tls + 'peer-ca.crt')
        context.load_cert_chain(tls + 'peer-server-client.crt', tls + 'peer-server-client.key')
        connection = http.client.HTTPSConnection(peer, 2380, timeout=3, context=context)
        connection.connect()
        sent = time.time()
        connection.request('GET', '/raft/probing')
        now = json.loads(connection.getresponse().read())['Now']
        middle = (sent + time.time()) / 2
        # 2026-12-19T21:49:44.510971442Z, or with an offset such as +01:00
        date, fraction, sign, hours, minutes = re.match(r'(.{19})(\.\d+)?(?:Z|([+-])(\d\d):(\d\d))', now).groups('0')
        offset = (int(hours) * 3600 + int(minutes) * 60) * (-1 if sign == '-' else 1)
        return round((calendar.timegm(time.strptime(date, '%Y-%m-%dT%H:%M:%S')) + float(fraction) - offset - middle) * 1000)
    except (OSError, ValueError, KeyError, AttributeError, http.client.HTTPException):
        return None

health, status, members, alarms = (answer(name) for name in ('health', 'status', 'members', 'alarms'))
parts = read('readyz').splitlines()
failed = [re.search(r'\[-\](\S+)', line).group(1) for line in parts if '[-]' in line]
ready = any(line.strip() == 'readyz check passed' for line in parts)
others = [member['peer'] for member in map(member_of, (members or {}).get('members', []))
          if status and not os.environ.get('AT_ONCE') and member['id'] != status['header']['member_id']]
with ThreadPoolExecutor(8) as pool:
    clocks = [{'of': peer, 'aheadMs': ahead} for peer, ahead in zip(others, pool.map(clock_of, others)) if ahead is not None]
message = read('readyz.error').splitlines() or ['HTTP %s: %s' % (read('readyz.code'), ' '.join(parts))]
error = '' if ready or failed else message[-1][:200]

print(json.dumps({
    'hostname': socket.gethostname(), 'unit': os.environ['UNIT'],
    'etcd': {
        'healthy': bool(health) and health.get('health') == 'true',
        'reason': '' if health else next((e for e in errors if e.startswith('health: ')), '')[8:],
        'isLeader': metric('etcd_server_is_leader') == 1,
        'quota': int(metric('etcd_server_quota_backend_bytes')),
        'status': status_of(status) if status else None,
        'members': [member_of(item) for item in members.get('members', [])] if members else None,
        'alarms': None if alarms is None else [alarm_of(item) for item in alarms.get('alarms', [])],
        'errors': errors,
    },
    'snapshots': snapshots(metric('process_start_time_seconds')),
    'encryption': encryption(),
    'latency': {'fsync': latency('etcd_disk_wal_fsync_duration_seconds'),
                'commit': latency('etcd_disk_backend_commit_duration_seconds'),
                'peers': latency('etcd_network_peer_round_trip_time_seconds')},
    'api': {'ready': ready, 'parts': sum('[+]' in line for line in parts), 'failed': failed, 'error': error},
    'clocks': clocks, 'end': True,
}, separators=(',', ':')))
