import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { isChecked, pythonFaults, uncheckedPython, versionFaults } from '../../bin/lint-python.mjs'

// The first run downloads ruff, mypy and vermin.

const folder = mkdtempSync(join(tmpdir(), 'python-'))
afterAll(() => rmSync(folder, { recursive: true }))

function faultsOf(text: string, lint = pythonFaults): string {
  const path = join(folder, 'new-script.py')
  writeFileSync(path, text)
  return lint([path]).join('\n')
}

test.each([
  ['nothing in a clean script', "import os\n\nprint(os.environ['HOME'])\n", /^$/],
  ['a misspelled name', "import os\n\nprint(oss.environ['HOME'])\n", /Undefined name `oss`/],
  ['a wrong type', "import time\n\ntime.sleep('1')\n", /incompatible type "str"/],
  ['a function without types', 'def double(x):\n    return 2 * x\n', /missing a type annotation/],
  ['what Python 3.9 lacks', 'import itertools\n\nitertools.pairwise([1])\n', /no attribute "pairwise"/],
  ['another format', 'print( 1 )\n', /would be reformatted/],
])('the linters find %s', (_, text, found) => expect(faultsOf(text)).toMatch(found))

test.each([
  ['nothing in annotations', 'from __future__ import annotations\nnames: list[str] | None = None', /^$/],
  ['syntax', 'print(a := 1)', /named expressions/],
  ['a module', 'import dataclasses', /dataclasses/],
  ['an argument', "import subprocess\nsubprocess.run('ls', capture_output=True)", /capture_output/],
  ['a method', "def stem(name):\n    return name.removeprefix('a')", /removeprefix/],
  ['a type alias', 'Object = dict[str, int]', /Object = dict/],
])('the check for Python 3.6 finds %s', (_, text, found) =>
  expect(faultsOf(text, versionFaults)).toMatch(found),
)

test('a new file is checked, and an old file once it imports the library', () => {
  const [old] = uncheckedPython()
  expect(isChecked('src/platform/nodes/scripts/new-script.py', 'import os\n')).toBe(true)
  expect(isChecked(old, 'import os\n')).toBe(false)
  expect(isChecked(old, 'import os\n\nfrom lib import etcd\n')).toBe(true)
})

test('the list of exempt files only shrinks', () => {
  expect(uncheckedPython()).toHaveLength(33)
})
