import { advice } from '../../runtime/advice.ts'

// Messages of the kubelet, containerd and runc, and the last words of programs. The first match applies.
const ADVICE: readonly (readonly [RegExp, string | (() => string)])[] = [
  [/will run as root|non-numeric user/, 'Set securityContext.runAsUser, or a numeric USER in the image.'],
  [/couldn't find key|non-existent (config|secret) key/, 'Correct the key, or add it.'],
  [/(secret|configmap) "[^"]*" not found/, 'Create it, or correct its name.'],
  [/executable file not found|exec: .*no such file/, 'Correct command, or add the program to the image.'],
  [
    /exec \/\S+: no such file/,
    'The file exists, but its interpreter doesn’t: check its first line, CRLF line endings, and its libc.',
  ],
  [
    /(int|number|port|pars).*tcp:\/\/[\d.]+:\d|_PORT.*tcp:\/\//i,
    'Kubernetes sets NAME_PORT=tcp://… for each Service. Set enableServiceLinks: false, or that variable.',
  ],
  [/exec format error/, 'Build the image for the architecture of the nodes.'],
  [/read-only file system/i, 'Mount an emptyDir there, or turn off readOnlyRootFilesystem.'],
  [
    /hostPath type check failed/,
    'The nodes don’t have that path. RKE2’s containerd listens on /run/k3s/containerd/containerd.sock.',
  ],
  [
    /is forbidden: User \\?"system:serviceaccount/,
    'Grant this to its ServiceAccount, with a role and a binding.',
  ],
  [/forbidden sysctl/, 'Allow it with kubelet-arg: [allowed-unsafe-sysctls=NAME] in rke2-config.'],
  [
    /AppArmor is not enabled/,
    () =>
      advice({
        aws: 'Remove appArmorProfile, or use nodes that have AppArmor.',
        local: 'Sandboxes have no AppArmor, so remove appArmorProfile for this test.',
      }),
  ],
]

/** What to change, from the message with which a pod fails. Empty if that is unknown. */
export function messageAdvice(message: string): string {
  const [, next = ''] = ADVICE.find(([sign]) => sign.test(message)) ?? []
  return typeof next === 'string' ? next : next()
}
