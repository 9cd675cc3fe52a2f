const FULL_TOKEN = `K10${'0a'.repeat(32)}::server:5f1c9a7e`

export const HIDDEN: [string, string, string][] = [
  ['the full token', `joining with ${FULL_TOKEN} now`, 'joining with *** now'],
  ['the token of a config file', 'token: 5f1c9a7e0b', 'token: ***'],
  ['a token as an argument', 'rke2 server --token=5f1c9a7e0b --debug', 'rke2 server --token=*** --debug'],
  ['a token as the next argument', 'rke2 agent --token 5f1c9a7e0b --debug', 'rke2 agent --token *** --debug'],
  // RKE2's annotation node-args has this one as it is.
  ['arguments as JSON', '["--etcd-s3-session-token","IQoJb3"]', '["--etcd-s3-session-token","***"]'],
  ['a kubeconfig', 'client-key-data: LS0tLS1CRUdJTg==', 'client-key-data: ***'],
  ['JSON', '{"password":"hunter2","user":"x"}', '{"password":"***","user":"x"}'],
  ['the password of a proxy', 'via http://ci:hunter2@proxy:3128', 'via http://***@proxy:3128'],
  ['a bearer token', 'Authorization: Bearer abc.def', 'Authorization: ***'],
  ['AWS keys', 'AWS_SECRET_ACCESS_KEY=abc/def ASIAABCDEFGHIJKLMNOP', 'AWS_SECRET_ACCESS_KEY=*** ***'],
  ['a service account token', 'got eyJhbGciOi.eyJpc3Mi.c2ln from it', 'got *** from it'],
  [
    'a private key',
    'a\n-----BEGIN EC PRIVATE KEY-----\nMHcCAQ\n-----END EC PRIVATE KEY-----\nb',
    'a\n***\nb',
  ],
  ['a private key that was cut', 'a\n-----BEGIN PRIVATE KEY-----\nMHcCAQ', 'a\n***'],
  ['a private key whose beginning was cut off', 'QgAE\n-----END PRIVATE KEY-----\nb', '***\nb'],
  ['a private key behind its name', 'private_key: -----BEGIN PRIVATE KEY-----\nMHcCAQ', 'private_key: ***'],
  [
    'JSON inside of JSON',
    String.raw`{"a":"{\"password\":\"hunter2\"}"}`,
    String.raw`{"a":"{\"password\":\"***"}"}`,
  ],
  ['a value after a word that could be one', 'the token password abc1234', 'the token password ***'],
  ['a line of YAML', 'db:\n  password: abc\n  user: x', 'db:\n  password: ***\n  user: x'],
  ['a private key in base64', `key ${btoa('-----BEGIN EC PRIVATE KEY-----\nMHcCAQ')} end`, 'key *** end'],
]

export const KEPT = [
  'token CA hash does not match',
  'failed to get CA certs: Unauthorized',
  'failed to validate token: failed to get CA certs: Unauthorized',
  'failed to validate token: token CA hash does not match',
  'password rejected, duplicate hostname',
  `certificate-authority-data ${btoa('-----BEGIN CERTIFICATE-----')}`,
]

export const MESSAGES = [
  'error: failed to get token: unauthorized',
  'SyntaxError: Unexpected token: <',
  'open /run/secrets/db-password: no such file or directory',
  'failed to fetch anonymous token: Get "https://auth.docker.io/token?scope=x": i/o timeout',
  'failed to refresh token: 401 Unauthorized',
  'reading password /run/secrets/db1, token is_expired',
  'authorization: denied for this user',
  'no "-----BEGIN PRIVATE KEY-----" found\nexiting',
  'starting: yes\nexpected -----END PRIVATE KEY-----',
]
