const base64 = (text: string) => Buffer.from(text).toString('base64')

export const pemOf = (label: string, content: string): string =>
  `-----BEGIN ${label}-----\n${base64(content)}\n-----END ${label}-----\n`

/** A kubeconfig as RKE2 writes it. Its certificates and key hold only the name of their `owner`. */
export const storedKubeconfig = ({
  server = 'https://127.0.0.1:6443',
  owner = 'demo',
  cert = pemOf('CERTIFICATE', `admin of ${owner}`),
}: {
  server?: string | undefined
  owner?: string
  cert?: string
} = {}): string => `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${base64(pemOf('CERTIFICATE', owner))}
    server: ${server}
  name: default
contexts:
- context:
    cluster: default
    user: default
  name: default
current-context: default
kind: Config
users:
- name: default
  user:
    client-certificate-data: ${base64(cert)}
    client-key-data: ${base64(pemOf('EC PRIVATE KEY', `key of ${owner}`))}
`

/** Empty if the text is not from `storedKubeconfig`. */
export function ownerOf(kubeconfig: string): string {
  const decode = (text = '') => String(Buffer.from(text, 'base64'))
  return decode(decode(/certificate-authority-data: (\S+)/.exec(kubeconfig)?.[1]).split('\n')[1])
}
