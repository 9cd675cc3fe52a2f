import { groupBy } from '../../runtime/group-by.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { eachMachine, eachNode } from './machine-facts.ts'
import type { UnusablePath } from './path-facts.ts'

/** What is wrong with a place, and how to repair it. */
const PROBLEMS: Record<UnusablePath['kind'], (problem: UnusablePath) => string> = {
  'dangling-link': ({ place, detail }) =>
    `${place} is a symbolic link to ${detail}, which does not exist. Create or mount that directory`,
  'not-a-directory': ({ place }) => `${place} is a file, not a directory. Move it away`,
  'read-only': ({ place }) => `${place} is mounted read-only. Mount it writable (/etc/fstab)`,
  immutable: ({ place }) => `${place} is immutable or append-only. To change that: chattr -ia ${place}`,
  unwritable: ({ place, detail }) => `root can’t write to ${place} (${detail})`,
  noexec: ({ place }) =>
    `programs must run there, but ${place} is mounted with noexec. Mount it with exec (/etc/fstab)`,
  full: ({ place, detail }) => `the disk at ${place} is full${detail && ` (${detail})`}. Free some space`,
  'no-inodes': ({ place }) => `the disk at ${place} is full: it is out of inodes. See df -i ${place}`,
  evicts: ({ place }) =>
    `the disk at ${place} is more than 95% full, so the kubelet would evict all pods. Free some space`,
  'no-overlay': ({ place, detail }) =>
    `${place} has the file system ${detail}, on which containerd can’t keep containers. Use a disk with ext4 or XFS`,
  'not-roots': ({ place }) =>
    `Cilium can write there only if root owns it. To change that: chown root ${place} && chmod u+w ${place}`,
}

/** Some problems matter only with certain settings of RKE2. */
function matters({ path, kind }: UnusablePath, spec: ClusterSpec): boolean {
  const settings = JSON.stringify([spec.rke2Config, spec.rke2ServerConfig, spec.rke2AgentConfig])
  if (path === '/etc/sysctl.d') return /"profile":"cis"|protect-kernel-defaults/.test(settings)
  if (kind === 'evicts') return !settings.includes('eviction-hard')
  if (kind === 'no-overlay') return !settings.includes('"snapshotter"')
  return true
}

/** A line for each place to repair, with the paths that depend on it. */
export const unusablePaths = eachMachine(({ facts }, { spec }) => {
  const problems = facts.unusablePaths.filter((problem) => matters(problem, spec))
  return [...groupBy(problems, ({ kind, place }) => `${kind} ${place}`).values()].map(
    (alike) => `can’t use ${alike.map(({ path }) => path).join(', ')}: ${PROBLEMS[alike[0].kind](alike[0])}`,
  )
})

export const otherKubernetes = eachNode(({ facts: { others } }) => {
  const paths = others.filter((other) => other.startsWith('/'))
  const programs = others.filter((other) => !other.startsWith('/'))
  return [
    programs.length &&
      `another Kubernetes is installed: ${programs.join(', ')}. Use another machine, or uninstall it if you no longer need it or its data`,
    paths.length &&
      `RKE2 needs ${paths.join(', ')} for itself, but another Kubernetes or some other program has files there. Find out whose they are, and move them away or use another machine`,
  ]
})
