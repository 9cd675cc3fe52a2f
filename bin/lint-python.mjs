import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { root } from './set-up.mjs'
import { ensureMypy, ensureRuff, ensureVermin } from './tools.mjs'

/** The oldest Python of a node, as in RHEL 8 and SLES 15. */
const NODE_PYTHON = '3.6'
/** The oldest Python that mypy knows. */
const MYPY_PYTHON = '3.9'

/** What nodes may lack, and vermin misses because it does not infer types. */
const TOO_NEW = [
  /\.(removeprefix|removesuffix|isascii|is_relative_to|with_stem)\(/,
  /\bunlink\(missing_ok=/,
  // A type alias is evaluated, unlike an annotation. typing.Dict and the like work.
  /(^\w+ = |\bcast\().*\b(dict|list|set|tuple|type)\[/,
]

/** The paths of the files that are exempt. Most are fragments that use names of other fragments, which no linter can follow. */
export const uncheckedPython = () =>
  readFileSync(join(root, 'bin/unchecked-python.txt'), 'utf8')
    .split('\n')
    .filter((line) => line && !line.startsWith('#'))

/** Whether a file is checked. An old script loses its exemption when it imports the library. */
export const isChecked = (path, text) =>
  !uncheckedPython().includes(path) || /^\s*(from|import) lib\b/m.test(text)

/** The Python files of the repository, committed or not. */
const allPython = () =>
  execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '*.py'], {
    cwd: root,
    encoding: 'utf8',
  })
    .split('\0')
    .filter((path) => path && existsSync(join(root, path)))

/** The files for ruff and mypy. */
export const checkedPython = () =>
  allPython().filter((path) => isChecked(path, readFileSync(join(root, path), 'utf8')))

/** The files that run on nodes, with or without an exemption. */
export const nodePython = () => allPython().filter((path) => path.startsWith('src/'))

/** What these files use that the oldest Python of a node lacks. src/platform/nodes/lib/link.ts takes care of annotations. */
export function versionFaults(files) {
  const words = [
    `--target=${NODE_PYTHON}-`,
    '--violations',
    '--no-tips',
    '--exclude',
    '__future__.annotations',
  ]
  const missed = files.flatMap((path) =>
    readFileSync(resolve(root, path), 'utf8')
      .split('\n')
      .filter((line) => TOO_NEW.some((pattern) => pattern.test(line)))
      .map((line) => `${path} needs more than Python ${NODE_PYTHON}: ${line.trim()}`),
  )
  return [
    ...faultsOf('python3', ['-c', 'import vermin; vermin.main()', ...words, ...files], {
      PYTHONPATH: ensureVermin(),
    }),
    ...missed,
  ]
}

/** What ruff and mypy find in these files, a text for each tool that fails. Tests need no types. */
export function pythonFaults(files) {
  if (!files.length) return []
  const source = files.filter((path) => !/^(local-cloud\/)?test\//.test(path))
  const ruff = (...words) => faultsOf(ensureRuff(), [...words, '--config=ruff.toml', ...files])
  const mypy = () =>
    faultsOf('python3', ['-m', 'mypy', `--python-version=${MYPY_PYTHON}`, ...source], {
      PYTHONPATH: ensureMypy(),
    })
  return [...ruff('check'), ...ruff('format', '--diff'), ...(source.length ? mypy() : [])]
}

function faultsOf(program, words, env = {}) {
  const { error, status, stdout, stderr } = spawnSync(program, words, {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, ...env },
  })
  if (error) throw error
  return status === 0 ? [] : [`${stdout}${stderr}`]
}
