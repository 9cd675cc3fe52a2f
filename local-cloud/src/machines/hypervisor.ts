/** Configuration of a new machine. */
export interface MachineSpec {
  instanceId: string
  /** Inside a subnet of a VPC, in a private range. */
  privateIp: string
  /** Its address at the router, and so in all rules, listeners and names. Default: `privateIp`, which machines in other VPCs may have too. */
  routedIp?: string
  /** As EC2 names it: `ip-172-31-0-11`. */
  hostname: string
  /** Whose disk the machine starts with; undefined for an empty one. */
  imageId?: string | undefined
  /** Decoded, not base64. */
  userData: string | undefined
  /**
   * IMDS paths without `latest/`: `meta-data/instance-id` → text. Directory listings are derived.
   * Called for each request, because credentials rotate.
   */
  metadata: () => Record<string, string>
  /** HttpPutResponseHopLimit. Undefined for a machine outside EC2. */
  hopLimit?: number
}

/** Admits traffic. Everything else is dropped, except replies to admitted traffic. */
export interface FirewallRule {
  /** Private address of a machine or a load balancer. */
  to: string
  /** Address or CIDR. */
  from: string
  protocol: 'tcp' | 'udp' | 'icmp' | 'all'
  ports?: [number, number]
}

/** Restricts what an address can connect to. Replies to admitted connections always pass, and so do DNS and instance metadata. */
export interface EgressLimit {
  from: string
  /** The only destinations. `to` may be a CIDR. */
  rules: readonly Omit<FirewallRule, 'from'>[]
  /** The same for the internet, where the cloud has an uplink. */
  internet?: readonly Omit<FirewallRule, 'from'>[]
}

export interface BalancerListener {
  /** The load balancer's addresses in the VPC, one per zone. */
  addresses: string[]
  port: number
  /** The targets that receive connections now. The caller evaluates health, zones and fail-open. */
  targets: { address: string; port: number }[]
  /** Deregistered targets that keep their open connections. Connections to any other former target are reset. */
  draining?: { address: string; port: number }[]
  /** When true, a connection from the chosen target itself hangs (hairpin loss), as on AWS. */
  preserveClientIp: boolean
}

export interface HttpsProbe {
  from: string
  address: string
  port: number
  path: string
  /** For the TCP handshake. */
  timeoutMs: number
  /** For TLS and the answer. */
  answerMs: number
}

/** Runs the machines and the network between them, as the services request. */
export interface Hypervisor {
  /** First power-on: sandbox, user data, agent. */
  create(spec: MachineSpec): Promise<void>
  start(instanceId: string): Promise<void>
  /** With `force` like a power loss, else SIGTERM to all processes, then SIGKILL. The disk is kept. */
  stop(instanceId: string, options: { force: boolean }): Promise<void>
  /** Stops the machine and deletes its disk. */
  destroy(instanceId: string): Promise<void>
  setHopLimit(instanceId: string, hops: number): Promise<void>
  /** Copies the disk of a machine that is off, for machines that are created from the image later. */
  saveDisk(instanceId: string, imageId: string): Promise<void>
  deleteDisk(imageId: string): Promise<void>
  consoleOutput(instanceId: string): string
  /** Called when the guest shut itself down. */
  onPowerOff(listener: (instanceId: string) => void): void
  /** Replaces all rules. Stateful; everything else is dropped. An address without a limit may connect to everything that admits it. */
  setFirewall(rules: readonly FirewallRule[], limits?: readonly EgressLimit[]): Promise<void>
  /** Replaces all listeners. */
  setBalancers(listeners: readonly BalancerListener[]): Promise<void>
  /** Replaces all DNS records: name → addresses. Other names are NXDOMAIN. */
  setNames(names: Readonly<Record<string, string[]>>): void
  /** A load balancer's health check: whether a TCP handshake from `from` succeeds in time. */
  probeTcp(options: { from: string; address: string; port: number; timeoutMs: number }): Promise<boolean>
  /** A load balancer's health check: the status of an HTTPS request, or 0 without an answer in time. */
  probeHttps(options: HttpsProbe): Promise<number>
}
