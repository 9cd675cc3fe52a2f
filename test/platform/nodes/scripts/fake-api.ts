import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createServer } from './serving-machine.ts'

/**
 * A kubectl for an API whose objects are in a file, by their paths; any other path is not found. Lists come in pages of `limit`. An eviction
 * deletes the pod, unless the pod's `refusal` is the reason of a Status, and its `replacement` takes its place.
 */
const KUBECTL = `echo "$*" >>"$FAKE/calls"
exec python3 -IS - "$@" <<'END'
import json, os, sys, urllib.parse
file, words = os.environ['FAKE'] + '/api', sys.argv[4:]
api = json.load(open(file))
if not api: sys.exit('The connection to the server 127.0.0.1:6443 was refused')
pods = api.get('/api/v1/pods', [])
url = urllib.parse.urlsplit(words[2])
query, parts = dict(urllib.parse.parse_qsl(url.query)), url.path.split('/')
if words[0] == 'patch':
    api['/api/v1/nodes/' + words[2]].update(json.loads(words[-1]))
elif words[0] == 'create':
    pod = next(one for one in pods if one['metadata']['name'] == parts[-2])
    if 'refusal' in pod: sys.exit('Error from server (%s): no' % pod['refusal'])
    pods.remove(pod)
    if 'replacement' in pod: pods.append(pod['replacement'])
elif 'fieldSelector' in query:
    print(json.dumps({'items': [one for one in pods if 'spec.nodeName=' + one['spec'].get('nodeName', '') == query['fieldSelector']]}))
elif 'namespaces' in parts:
    print(json.dumps({'items': pods}))
elif url.path not in api:
    sys.exit('Error from server (NotFound): no')
elif 'limit' in query:
    found, first = api[url.path], int(query.get('continue', 0))
    last = first + int(query['limit'])
    print(json.dumps({'items': found[first:last], 'metadata': {'continue': str(last)} if last < len(found) else {}}))
else:
    print(json.dumps(api[url.path]))
if words[0] != 'get': json.dump(api, open(file, 'w'))
END`

/** A server whose API has these objects. Without any, it does not answer. Scripts run in virtual time. */
export function serverWith(objects: object) {
  const machine = createServer({ kubectl: KUBECTL })
  const setApi = (api: object) => machine.writeState('api', JSON.stringify(api))
  setApi(objects)
  return { ...machine, setApi, api: () => JSON.parse(readFileSync(join(machine.home, 'api'), 'utf8')) }
}

export const readiness = (isReady: boolean) => ({
  conditions: [{ type: 'Ready', status: isReady ? 'True' : 'Unknown' }],
})
