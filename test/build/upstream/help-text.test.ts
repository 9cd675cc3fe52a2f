import { expect, test } from '@jest/globals'
import { choicesIn, optionsIn } from '../../../bin/build/upstream/help-text.ts'

// As urfave/cli 2.27.7 prints options, which is what RKE2 uses.
const HELP = `NAME:
   rke2 server - Run management server

OPTIONS:
   --config FILE, -c FILE               (config) Load configuration from FILE (default: "/etc/rancher/rke2/config.yaml") [$RKE2_CONFIG_FILE]
   --debug                              (logging) Turn on debug logs (default: false) [$RKE2_DEBUG]
   --cluster-cidr value [ --cluster-cidr value ]  (networking) IPv4/IPv6 network CIDRs to use for pod IPs (default: 10.42.0.0/16)
   --etcd-snapshot-retention value      (db) Number of snapshots to retain (default: 5)
   --etcd-s3-timeout value              (db) S3 timeout (default: 5m0s)
   --token value, -t value              (cluster) Shared secret [$RKE2_TOKEN]
   --port-name value                    (x) A text with a number as its default (default: "5")
   --help, -h                           show help
`

test('the type of a setting follows from its line in the help', () => {
  expect(optionsIn(HELP).map(({ name, takes }) => `${name} ${takes}`)).toEqual([
    'config text',
    'debug flag',
    'cluster-cidr list',
    'etcd-snapshot-retention number',
    'etcd-s3-timeout duration',
    'token text',
    'port-name text',
  ])
})

test('the values that a setting may have', () => {
  const usage =
    '(networking) Ingress Controllers to deploy, one of none, traefik, ingress-nginx; the first value will be'
  expect(choicesIn(usage)).toEqual(['none', 'traefik', 'ingress-nginx'])
  expect(choicesIn('(x) Anything')).toEqual([])
})
