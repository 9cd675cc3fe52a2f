# Runs as `inspect_data`, after etcd-file.py. LISTED is etcd's own list of members, if it answers.
import json, os, socket, struct
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

env = os.environ
healthy = env['HEALTHY'] == 'true'

def listens(address):
    try:
        socket.create_connection((address, 2380), timeout=2).close()
        return True
    except OSError:
        return False

def describe(member):
    address = urlsplit(member['peerURLs'][0]).hostname
    return {'name': member.get('name', ''), 'address': address, 'learner': member.get('isLearner', False), 'listens': listens(address)}

empty = not os.path.isdir(env['ETCD_DATA'] + '/member')
data, stored, fault = None, [], ''
if not healthy and not empty:
    try:
        data, stored = read_database(env['DATABASE'])
    except struct.error:
        fault = env['DATABASE'] + ' is truncated or damaged'
    except Exception as error:
        fault = ('%s: %s' % (env['DATABASE'], error))[:300]
print(json.dumps({
    'healthy': healthy, 'empty': empty, 'data': data, 'fault': fault,
    'members': list(ThreadPoolExecutor(8).map(describe, json.loads(env['LISTED']).get('members', stored))),
    'removed': os.path.exists(env['ETCD_DATA'] + '/tombstone'),
    'copied': bool(data) and os.path.isdir('%s%d' % (env['COPIES'], data['revision'])),
    'resetting': os.path.exists(env['RESETTING']),
    'givenUp': sorted(set(env['NAMES'].split())),
}, separators=(',', ':')))
