/** What the sample has to finish at least once: commands, actions, the scripts that are their core, earlier releases and signals. */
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
  ...['from 20440be9', 'from 2e1b13ca', 'SIGINT', 'SIGKILL', 'drift', 'together'],
]

/** Few seeds that do all that. After a change of the generator, `npm run bench -- sequences` names others. */
export const SAMPLE = [392, 79, 465, 305, 186, 7, 35, 37, 85, 181, 43, 144]
