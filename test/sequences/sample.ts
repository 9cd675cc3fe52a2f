import { HASHED_SETTINGS, SHARED_TOKEN } from '../migrations/recordings.ts'
import { CONFIG_FILE } from '../simulator/user-files.ts'
import type { Sequence } from './sequence.ts'

/** What the sample has to finish at least once: commands, actions, the scripts that are their core, recordings and signals. */
export const OPERATIONS = [
  ...['up', 'up --restore-from', 'up --from', 'up --teardown', 'plan', 'scale', 'upgrade', 'backup'],
  ...['save --then start', 'save --then delete', 'recover --confirm', 'verify', 'kubeconfig', 'logs', 'list'],
  ...[
    'down',
    'sweep',
    'bake-image',
    'uses cluster',
    'uses scale',
    'uses upgrade',
    'uses save',
    'uses teardown',
  ],
  ...['uses provision-nodes', 'uses bootstrap-first-server', 'uses join-servers', 'uses join-agents'],
  ...['uses install-cilium', 'reset-members', 'upgrade-rke2', 'restore-snapshot', 'drain-node', 'leave-etcd'],
  ...['up --config', 'load', 'exec', 'node-setup', 'invite', 'restore-machine', 'powered off', 'faults'],
  ...[`from ${HASHED_SETTINGS}`, `from ${SHARED_TOKEN}`, 'SIGINT', 'SIGKILL', 'drift', 'together'],
  ...['time', 'restore', 'replace', 'jobs', 'kill', 'advice of a refusal'],
  ...['cluster-owned', 'up --cluster-owner', 'ttl-required', 'confirmation-required'],
]

/** Few seeds that do all that, together with `UNDISTURBED`. After a change of the generator, `npm run bench -- sequences` names others. */
export const SAMPLE = [157, 141, 73, 150, 11, 33, 154]

/** What those seeds only do after a fault or a signal, and so may or may not finish. */
export const UNDISTURBED: Record<string, Sequence> = {
  'day two': {
    steps: [
      { line: 'up shop --servers 3 --agents 1 --rke2-version v1.34 --ttl 4h' },
      { line: 'scale shop --servers 1' },
      { line: 'upgrade shop --rke2-version v1.35' },
      { line: 'uses upgrade shop --restart' },
      { line: 'save shop --as golden' },
      { line: 'up test --from golden --teardown always' },
      { line: 'load shop ./first.tar' },
      ...['plan shop', 'verify shop', 'logs shop', 'list', 'kubeconfig shop -- true'].map((line) => ({
        line,
      })),
      { line: `up shop --config ${CONFIG_FILE} --teardown never`, config: { ttl: '1d' } },
      { together: ['upgrade shop --restart --timeout 5m', 'sweep'], at: 2 },
    ],
  },
  'a lost quorum, and a shutdown': {
    steps: [
      { line: 'uses cluster shop --servers 3 --agents 1 --ttl 30d --teardown never' },
      { line: 'exec shop --on all -- true' },
      { lose: ['shop-server-1', 'shop-server-2'] },
      { line: 'recover shop --confirm shop' },
      { shutDown: ['shop-agent-1'] },
      { line: 'up shop --cluster-owner acme/shop' },
      { line: 'down shop' },
    ],
  },
  'a refusal, and a restore after a change': {
    steps: [
      { line: 'up shop --servers 1 --agents 1 --backup-to s3://acme' },
      { line: "upgrade shop --rke2-config '{debug: true}'" },
      { later: 'replace', nth: 0 },
    ],
  },
  'what deletes later': {
    steps: [
      {
        line: 'up shop --servers 1 --agents 0 --balancer none --backup-to s3://acme --backup-every 6h --ttl 30d',
      },
      ...[
        { later: 'jobs', nth: 0 },
        { later: 'kill', nth: 5 },
        { later: 'restore', nth: 2 },
        { later: 'time', nth: 0 },
      ],
    ],
  },
  'chained actions and a restore': {
    steps: [
      { line: 'uses provision-nodes shop --servers 1 --agents 1 --ttl 4h' },
      ...['bootstrap-first-server', 'join-servers', 'join-agents', 'install-cilium'].map((action) => ({
        line: `uses ${action} shop`,
      })),
      { line: 'backup shop --backup-to s3://acme' },
      { line: 'uses teardown shop' },
      { line: 'sweep' },
      { line: 'bake-image' },
      { line: 'up shop --restore-from s3://acme/shop' },
      { drift: 0, next: 'up shop --timeout 5m' },
    ],
  },
}
