const DENIAL =
  /audit\((\d+)[.:\d]*\): apparmor="DENIED" operation="(\w+)".*? profile="([^"]+)"(?: name="([^"]*)")?/g
/** These confine the runner's own containers and programs, and never attach to a program in a pod. */
const OTHERS = /^(docker-default|snap[.-])/
const MOST = 5

/**
 * A line for each of the runner's profiles that has denied something. Nodes don't confine pods, so a profile attaches to any program with its path.
 * @param kernelLog the output of dmesg
 * @param sinceMs earlier denials are left out
 */
export function describeDenials(kernelLog: string, sinceMs: number): string[] {
  const lines = new Map<string, string>()
  for (const [, seconds, operation, profile = '', name] of kernelLog.matchAll(DENIAL))
    if (Number(seconds) >= Math.floor(sinceMs / 1000) && !OTHERS.test(profile) && !lines.has(profile))
      lines.set(
        profile,
        `the runner’s AppArmor profile ${profile} has denied ${operation}${name ? ` on ${name}` : ''}. It also applies inside pods. If that is the cause, unload it before the cluster starts: sudo apparmor_parser -R /etc/apparmor.d/FILE`,
      )
  return [...lines.values()].slice(0, MOST)
}
