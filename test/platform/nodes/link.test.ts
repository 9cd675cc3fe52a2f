import { expect, test } from '@jest/globals'
import { linkPython, linkShell } from '../../../src/platform/nodes/lib/link.ts'
import { withoutComments } from '../../../src/platform/nodes/lib/without-comments.ts'

test('a command carries only the modules that its program needs', () => {
  expect(linkPython('from lib import kube')).not.toContain('EtcdError')
  expect(linkPython('import json')).toBe('import json')
})

test('a module that does not exist is found before anything is sent', () => {
  expect(() => linkPython('from lib import kube, ectd')).toThrow('no module ectd')
  expect(() => linkShell('source lib/cube.sh')).toThrow('no module cube')
})

test('docstrings and comments are not sent, and the other lines keep their numbers', () => {
  const source = '"""One.\n"""\nfrom lib import node\ndef f():\n    """Two."""\n    # Three.\nf()'
  expect(linkPython(source)).toContain(JSON.stringify("''\n\nfrom lib import node\ndef f():\n    ''\n\nf()"))
})

test('comments of shell libraries are not sent, unless a library writes files', () => {
  expect(linkShell('source lib/unit.sh')).not.toMatch(/^ *# /m)
  expect(linkShell('source ./a.sh', { a: 'cat <<END\n# kept\nEND' })).toContain('# kept')
})

test('a shell script loses its comments, but not those of a file that it writes', () => {
  const document = "cat >file <<'END'\n# Written by us.\nEND\n"
  expect(withoutComments(`# Before.\n${document}  # After.\ngrep a <<<"$b"\n`)).toBe(
    `${document}grep a <<<"$b"\n`,
  )
})

test('a feature’s own module is linked only into programs that get it', () => {
  expect(linkPython('from lib import own', { own: 'VALUE = 1' })).toContain('VALUE = 1')
  expect(() => linkPython('from lib import own')).toThrow('no module own')
})
