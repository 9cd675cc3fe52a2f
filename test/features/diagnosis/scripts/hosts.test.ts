import { expect, test } from '@jest/globals'
import * as z from 'zod'
import * as modules from '../../../../src/features/diagnosis/python-modules.ts'
import { compressPython, defineScript, pythonProgram } from '../../../../src/platform/nodes/define-script.ts'
import { createMachine } from '../../../platform/nodes/scripts/machine.ts'

/** For each variable: the Service that it names if db exists, and what leaves the server whether it exists or not. */
const CASES = {
  'PGHOST=db': ['shop/db', 'db'],
  'DB_ADDR=db': ['shop/db', 'db'],
  'DSN=host=db user=shop': ['shop/db', 'db'],
  'KEYCLOAK_URL=http://db:5432': ['shop/db', 'db'],
  'A=postgres://me:p@ss!word@db/orders': ['shop/db', 'db'],
  'A=getent hosts db': ['shop/db', 'db'],
  'A=db.shop.svc.cluster.local:5432': ['shop/db', 'db.shop.svc.cluster.local'],
  'A=Server=db;User=me': ['shop/db', ''],
  'A=$(DB_SERVICE_HOST)': ['shop/db', ''],
  'PASSWORD=db:5432': ['shop/db', ''],
  'A=--password=p@ssword': ['', ''],
  'A=minio server data': ['', ''],
  'A=curl -H accept': ['', ''],
  'A=registry/web:16': ['', ''],
  'DB_HOST=web-$(INDEX)': ['', ''],
  'RABBITMQ_VHOST=orders': ['', ''],
  'MAIL_ADDRESS=db@example.com': ['', ''],
}

const PROGRAM = `import json
from lib import dependencies, node, snapshot
services = {'shop/db': {'spec': {'ports': [{'port': 5432}]}}}
node.answer({text: [
    ','.join(dependencies._named_services(text, 'shop', services)),
    ','.join(snapshot._hosts({'env': [dict(zip(('name', 'value'), text.split('=', 1)))]})),
] for text in json.loads(node.setting('TEXTS'))})`

test('drills and the diagnosis find the same hosts, and only certain ones leave the server', () => {
  const settings = { TEXTS: JSON.stringify(Object.keys(CASES)) }
  const script = defineScript({
    name: 'hosts',
    body: pythonProgram(compressPython(PROGRAM, modules)),
    settings,
    answer: z.any(),
  })
  expect(createMachine({}).run(script).answer).toEqual(CASES)
})
