/** A cloud that runs as root keeps the host's network namespace open in its first process, which machines can't see. */
export const KEEP_HOST_NETWORK = ['bash', '-c', 'exec "$@" 7</proc/self/ns/net', 'bash'] as const

/** Command prefix that runs a program of the cloud in the host's network. */
export const IN_HOST_NETWORK = ['nsenter', '--net=/proc/1/fd/7'] as const
