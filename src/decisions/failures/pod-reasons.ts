/** Whether a retry won't fix the error of a pull: DNS finds no such domain, or the registry has no such image or denies access. */
export const isPullRefused = (cause: string): boolean =>
  /: no such host|ENOTFOUND|: not found|pull access denied|invalid reference format/.test(cause)

/** The scheduler's reasons, without what it says about preemption. */
export const schedulingReasons = (message: string): string =>
  message.replace(/(\.? no new claims to deallocate,)? preemption:.*/, '').replace(/\. not found$/, '')

/** The kubelet's reasons for a container without its image (kubernetes, pkg/kubelet/images). lib/pulls.py has them for nodes, and a test compares the two. */
export const UNPULLED = [
  'ErrImagePull',
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
  'RegistryUnavailable',
]
