import { execFileSync } from 'node:child_process'
import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { defineScript, pythonProgram } from '../../../src/platform/nodes/define-script.ts'
import { linkPython, linkShell } from '../../../src/platform/nodes/lib/link.ts'
import { createMachine } from './scripts/machine.ts'

const run = (body, fakes = {}) =>
  createMachine(fakes).run(defineScript({ name: 'test', body, answer: z.unknown() }))

test('a Python program imports modules of the library, and those import others', () => {
  const program = `from __future__ import annotations
from lib import etcd, node
from lib.names import names_in
print('only in the log')
node.answer({'ports': etcd.PORTS, 'names': names_in({'ü\\\\-': [1, 2]})})`
  expect(run(pythonProgram(program)).stdout).toBe('{"ports":[2382,2379],"names":["ü\\\\-1","ü\\\\-2"]}\n')
})

test.each([
  ['with the library', 'from lib import web\nassert web.Response(200).body == ""'],
  ['without the library', ''],
])('on Python 3.6, a program %s runs without its annotations', (_, imports) => {
  const program = `from __future__ import annotations
${imports}
from typing import NamedTuple
class Pair(NamedTuple):
    first: Unknown
    second: Unknown | None = 2
def pair(first: Unknown, *rest: Unknown) -> Unknown:
    return Pair(first)
found: Unknown = pair(1)
print(found, pair.__annotations__['return'].__name__)`
  const input = `import sys\nsys.version_info = (3, 6, 8)\n${linkPython(program)}`
  expect(execFileSync('python3', ['-IS', '-'], { input, encoding: 'utf8' })).toBe(
    'Pair(first=1, second=2) object\n',
  )
})

test('settings, files and answers are UTF-8, although the SSM agent may set no locale', () => {
  const program = `from lib import node
with open('/var/log/text', 'w') as file:
    file.write('ü')
node.answer({'length': len(node.setting('TEXT')), 'text': open('/var/log/text').read()})`
  expect(run(`export TEXT=ü\n${pythonProgram(program)}`).answer).toEqual({ length: 1, text: 'ü' })
})

test('a traceback has the lines of the sources', () => {
  const { code, stdout } = run(pythonProgram("from lib import kube\n\nkube.kubectl('/')"), {
    kubectl: 'echo first >&2; echo refused >&2; exit 1',
  })
  expect(code).toBe(1)
  expect(stdout).toMatch(/"program", line 3[\s\S]*"lib\/kube.py", line \d+[\s\S]*KubeError: refused\n/)
})

test('a shell library is included once', () => {
  const body = 'source lib/kube.sh\nsource lib/kube.sh\nanswer "$(kube get nodes)"'
  expect(linkShell(body).match(/^kube\(\)/gm)).toHaveLength(1)
  expect(run(body, { kubectl: 'echo "$KUBECONFIG $*"' }).stdout).toBe(
    '/etc/rancher/rke2/rke2.yaml --request-timeout=20s get nodes\n',
  )
})
