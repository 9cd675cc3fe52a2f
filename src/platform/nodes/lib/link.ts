import * as PYTHON_MODULES from './modules.ts'
import * as SHELL_LIBRARIES from './shell-libraries.ts'
import { withoutComments, withoutProse } from './without-comments.ts'

// Nothing is installed on nodes, so each command carries the parts of the library that its script names.

const IMPORT = /^ *from lib(?:\.(\w+) import | import ([\w, ]+)$)/gm

const importsOf = (source: string): string[] =>
  [...source.matchAll(IMPORT)].flatMap(([, one, several = '']) => one ?? several.split(/, */))

/** Sources by the names under which scripts import them. */
export type Library = Readonly<Record<string, string>>

function sourceOf(library: Library, name: string): string {
  const source = library[name]
  if (source === undefined) throw new Error(`the library for nodes has no module ${name}`)
  return source
}

/** The modules that a program needs, each after those that it imports. */
function modulesOf(source: string, library: Library, found = new Set<string>()): Set<string> {
  for (const name of importsOf(source))
    if (!found.has(name)) modulesOf(sourceOf(library, name), library, found).add(name)
  return found
}

const LAZY_ANNOTATIONS = 'from __future__ import annotations'

// Python 3.6, of RHEL 8 and SLES 15, lacks that import, and would evaluate annotations such as `list[str]`. There each annotation becomes
// `object`: without any, a NamedTuple would have no fields.
const LOADER = `import sys, types
def _compile(source, path):
    if sys.version_info >= (3, 7):
        return compile(source, path, 'exec')
    import ast
    tree = ast.parse(source.replace('${LAZY_ANNOTATIONS}', ''), path)
    for part in ast.walk(tree):
        for field in 'annotation', 'returns':
            if getattr(part, field, None):
                setattr(part, field, ast.copy_location(ast.Name('object', ast.Load()), part))
    return compile(tree, path, 'exec')
sys.modules['lib'] = types.ModuleType('lib')
def _load(name, source):
    module = sys.modules['lib.' + name] = types.ModuleType('lib.' + name)
    exec(_compile(source, 'lib/%s.py' % name), vars(module))
    setattr(sys.modules['lib'], name, module)`

/** A string of JSON is a string of Python too. Prose is left out, as users' settings share the command. */
const literalOf = (source: string): string => JSON.stringify(withoutProse(source))

/**
 * A Python program together with the modules that it imports from `lib`, as one file for Python 3.6 and later.
 * Tracebacks keep the line numbers of the sources.
 * @param ownModules those that a feature adds to `lib`
 * @throws Error if it imports a module that does not exist, which would be a bug
 */
export function linkPython(source: string, ownModules: Library = {}): string {
  const library = { ...PYTHON_MODULES, ...ownModules }
  const modules = [...modulesOf(source, library)]
  if (!modules.length && !source.includes(LAZY_ANNOTATIONS)) return source
  return [
    LOADER,
    ...modules.map((name) => `_load('${name}', ${literalOf(sourceOf(library, name))})`),
    `exec(_compile(${literalOf(source)}, 'program'))`,
  ].join('\n')
}

const SOURCE = /^source (lib|\.)\/([\w-]+)\.sh$/gm
/**
 * A shell script with each file in place of the first line `source lib/NAME.sh` or `source ./NAME.sh` that
 * names it.
 * @param siblings the files that it may name as `./NAME.sh`
 * @throws Error if it names a file that does not exist, which would be a bug
 */
export function linkShell(script: string, siblings: Library = {}): string {
  const included = new Set<string>()
  const link = (source: string): string =>
    source.replace(SOURCE, (line, folder: string, name: string) => {
      if (included.has(line)) return ''
      included.add(line)
      return link(withoutComments(sourceOf(folder === 'lib' ? SHELL_LIBRARIES : siblings, name)))
    })
  return link(script)
}
