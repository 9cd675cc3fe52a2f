import { COMPONENTS } from './binaries.ts'

/** All programs that can be built. They are in one module, so that they share compiled packages. */
const PROGRAMS = [...COMPONENTS, 'kubelet'] as const
export type Program = (typeof PROGRAMS)[number]

/** Go packages with the version shown by `--version` and /version. */
const STAMPED = ['k8s.io/component-base/version', 'k8s.io/client-go/pkg/version']

/**
 * Generates a go.mod with the upstream programs as tools and no other code.
 * @param version as `v1.35.4`
 * @param upstream the text of k8s.io/kubernetes' own go.mod: it has the Go version and the staging modules, which are
 * in its repository and must be required as separate modules: v0.35.4 for v1.35.4
 */
export function goModule(version: string, upstream: string): string {
  const go = /^go \S+$/m.exec(upstream)?.[0]
  const godebug = /^godebug .+$/m.exec(upstream)?.[0]
  const staging = [...upstream.matchAll(/^\t(\S+) => \.\/staging\//gm)].map(([, name]) => name)
  if (!go || staging.length === 0)
    throw new Error(`go.mod of k8s.io/kubernetes ${version} has an unknown format`)
  const stagingVersion = version.replace(/^v1\./, 'v0.')
  return [
    'module kubernetes-programs',
    go,
    ...(godebug ? [godebug] : []),
    `require k8s.io/kubernetes ${version}`,
    'replace (',
    ...staging.map((name) => `\t${name} => ${name} ${stagingVersion}`),
    ')',
    'tool (',
    ...PROGRAMS.map((name) => `\t${packageOf(name)}`),
    ')',
    '',
  ].join('\n')
}

/** The Go package of a program. */
export const packageOf = (program: Program): string => `k8s.io/kubernetes/cmd/${program}`

/** Linker flags that set the version. Without them it is v0.0.0-master. */
export function linkerFlags(version: string): string {
  const [major = '', minor = ''] = version.replace(/^v/, '').split('.')
  const values = { gitVersion: version, gitMajor: major, gitMinor: minor, gitTreeState: 'clean' }
  const stamps = STAMPED.flatMap((path) =>
    Object.entries(values).map(([name, value]) => `-X ${path}.${name}=${value}`),
  )
  return ['-s', '-w', ...stamps].join(' ')
}
