const COMMANDS = 'Write it as shell commands'

/**
 * What EC2's user data can be besides a script, by how it starts (cloud-init, doc/rtd/explanation/format.rst). Bash would take most of these
 * headers for comments. The first match counts.
 */
const FORMATS: readonly (readonly [start: RegExp, name: string, next: string])[] = [
  [/^#cloud-config\b/i, 'cloud-config for cloud-init', `${COMMANDS}: those of runcmd can stay as they are`],
  [
    /^#cloud-boothook\b/i,
    'a boothook, which cloud-init runs at every boot',
    'Remove the first line to run it once',
  ],
  [
    /^#include(-once)?\s+(#.*\s+)*\w+:\/\//i,
    'a list of URLs for cloud-init',
    'Have a script download and run them',
  ],
  [/^#part-handler\b/i, 'a part handler for cloud-init', COMMANDS],
  [/^#upstart-job\b/i, 'an Upstart job', 'Have a script write a systemd unit'],
  [
    /^## ?template: ?jinja\b/i,
    'a Jinja template for cloud-init',
    'Remove the first line, and use variables such as NODE_NAME',
  ],
  [
    /^(From nobody .*\n)?(Content-Type|MIME-Version):/i,
    'a MIME archive for cloud-init',
    'Join its shell scripts into one',
  ],
  [
    /^(<(powershell|script|persist)>|#ps1)/i,
    'user data for Windows',
    `${COMMANDS}, because the nodes run Linux`,
  ],
  [/^(\{\s*"ignition"|variant: *(fcos|flatcar)\b)/, 'a configuration for Ignition', COMMANDS],
  [/^\[settings[.\]]/, 'a configuration for Bottlerocket', COMMANDS],
  [
    /^(---\n|#(?!!).*\n|\n)*(runcmd|bootcmd|packages|package_update|package_upgrade|write_files|users):\s/,
    'cloud-config without its header',
    COMMANDS,
  ],
  [/^(---\n)?apiVersion:\s/, 'a Kubernetes manifest', 'For objects in the cluster, use manifests'],
  // The starts of #!, #cloud, gzip and the two headers of MIME.
  [
    /^(IyE|I2Nsb3Vk|H4sI|Q29udGVudC1U|TUlNRS1W)[A-Za-z0-9+/=\s]{12,}$/,
    'user data in base64',
    'Decode it with base64 -d',
  ],
]

/** Says what a text is, if it is user data but no script. */
export function userDataFault(text: string): string | undefined {
  const [, name, next] = FORMATS.find(([start]) => start.test(text)) ?? []
  return name && `this is ${name}, but only scripts can run here. ${next}`
}
