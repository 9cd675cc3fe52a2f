import { reliancesOn } from './reliance.ts'

/** Cilium generates a page for each command from its code. */
function documented(ours: string) {
  const [command = '', ...flags] = ours.split(/ (?=--)/)
  return {
    ours,
    theirs: [command, ...flags],
    within: [`Documentation/cmdref/${command.replaceAll(' ', '_')}.md`],
  }
}

/** A key of the ConfigMap cilium-config. */
const setting = (ours: string) => ({
  ours,
  theirs: [`  ${ours}:`],
  within: ['install/kubernetes/cilium/templates/'],
})

/** A field in the JSON of the agent's or Hubble's API. */
const field = (ours: string) => ({ ours, theirs: [new RegExp(`json:"${ours}[,"]`)], within: ['api/v1/'] })

/** What we rely on in Cilium. The values of its chart are in cilium-chart-keys.ts, and cilium-cli is pinned by its own version. */
export const ON_CILIUM = reliancesOn('Cilium', {
  message: [
    { ours: 'Still waiting for Cilium Operator to register CRDs', since: { 33: 4 } },
    { ours: 'Still waiting for Cilium Operator to register the following CRDs', until: { 33: 4 } },
    'WireGuard not supported by the Linux kernel',
    {
      ours: 'detect support for FnSetRetval',
      theirs: ['asm.FnSetRetval'],
      until: { 33: Infinity, 34: 12, 35: 9, 36: 5, 37: 1 },
    },
    'Failed to initialize datapath',
    'egeneration',
    'Encryption: ',
    'Number of peers',
    'Press Ctrl-C',
    { ours: 'drop (Policy denied', theirs: ['xx drop (%s)', '"Policy denied"'], within: ['pkg/monitor/'] },
    { ours: 'by denylist', theirs: ['"Policy denied by denylist"'], within: ['pkg/monitor/'] },
    { ours: ' OUT ', theirs: ['%s OUT %s:%d -> %s:%d'], within: ['pkg/maps/ctmap/'] },
  ],
  command: [
    ...[
      'cilium-dbg bpf ct list',
      'cilium-dbg bpf endpoint list',
      'cilium-dbg bpf ipcache list',
      'cilium-dbg bpf lb list',
      'cilium-dbg bpf metrics list',
      'cilium-dbg bpf policy get --all --numeric',
      'cilium-dbg config',
      'cilium-dbg encrypt status',
      'cilium-dbg endpoint list',
      'cilium-dbg identity list',
      'cilium-dbg metrics list',
      'cilium-dbg monitor --type',
      'cilium-dbg node list',
      'cilium-dbg policy selectors',
      'cilium-dbg service list',
      'cilium-dbg status --brief --verbose',
      'cilium-health status --verbose',
      'cilium-bugtool --config --parallel-workers --envoy-dump --envoy-metrics --tmp',
    ].map(documented),
    { ours: 'hubble observe --verdict --last --server', within: ['hubble/cmd/'] },
    { ours: 'hubble status --server --tls --tls-allow-insecure', within: ['hubble/cmd/'] },
  ],
  key: [
    ...[
      'enable-hubble',
      'enable-ipsec',
      'enable-policy',
      'enable-wireguard',
      'nodeport-addresses',
      'policy-audit-mode',
      'routing-mode',
      'tunnel-port',
      'tunnel-protocol',
    ].map(setting),
    ...[
      'primary-address',
      'health-endpoint-address',
      'pod_name',
      'source_port',
      'destination_port',
      'drop_reason_desc',
      'traffic_direction',
      'unavailable_nodes',
    ].map(field),
    { ours: '_denied_by', theirs: ['json:"ingress_denied_by', 'json:"egress_denied_by'] },
    'POLICY_DENIED',
    'POLICY_DENY',
    'reserved:host',
    { ours: '/v1/endpoint', theirs: ['"/endpoint"'], within: ['api/v1/'] },
    'io.cilium/app',
    'config-sources',
    'lxc_health',
    { ours: 'lookup 2004', theirs: [/RouteTableToProxy = 2004/] },
    { ours: 'lookup 2005', theirs: [/RouteTableFromProxy = 2005/] },
  ],
  path: [
    'cilium/cilium.sock',
    { ours: 'run/cilium/state', theirs: ['RuntimePath = "/var/run/cilium"', 'StateDir = "state"'] },
    { ours: 'run/cilium/cgroupv2', theirs: ['/run/cilium/cgroupv2'] },
    { ours: 'fs/bpf/cilium', theirs: ['bpffsRoot, "cilium"'] },
    { ours: 'fs/bpf/tc/globals', theirs: ['"tc/globals"'] },
    { ours: 'tmp/cilium/config-map', theirs: ['/tmp/cilium/config-map'] },
    '99-zzz-override_cilium.conf',
  ],
})
