# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Highly available RKE2 cluster
description: "Creates and tests an RKE2 cluster with Cilium: on the runner without an account, or highly available on AWS without SSH."
author: rke2-action
branding:
  icon: layers
  color: blue
inputs:
  cloud:
    description: "Where the cluster runs: `aws`, or `local` for this runner until the job ends. `local` requires Linux and sudo, and defaults to one server. Default: `aws`, unless an earlier step chose `local`."
    required: false
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  config:
    description: Settings as YAML or a file path, with input names as keys. Inputs override these settings.
    required: false
  servers:
    description: "Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, or 1 with `topology: edge`."
    required: false
  agents:
    description: "Number of agents (workers), 0 to 1000. Default: 3, or 2 with `topology: edge`."
    required: false
  images:
    description: "Container images to load into every node: names in Docker or Podman (shop:pr), or archives (app.tar)."
    required: false
  teardown:
    description: "When to delete the cluster at the end of the job: `always`, `never` or `on-failure`. Timeouts and cancellations count as failures, but continue-on-error steps don’t. `on-failure` never deletes a cluster that worked before this run. Default: `always` without `cluster-name`, otherwise `never`."
    required: false
  ttl:
    description: "Lifetime of the cluster from now, which a new named cluster on EC2 needs unless you set `protect`. When it ends, EC2 machines shut down, and a sweep deletes the cluster and its data, also from your own machines. A cluster gets 4h if it has no name, a name that starts with `pr-`, `teardown: always` or `isolate`. Your own machines never expire without `ttl`, or with `none`. A running cluster keeps a later expiry, unless you set `confirm`."
    required: false
  logs-of:
    description: Namespaces whose pod logs are printed after a failure, or saved by logs and diagnose. "*", in quotes, means all. Anyone who can see the run can read the logs, and only obvious secrets are masked.
    required: false
  rke2-version:
    description: "RKE2 version: `stable`, `latest`, a minor version (v1.35), or an exact one (v1.35.4+rke2r1). v1.35.4 means v1.35.4+rke2r1. A running cluster is upgraded if it has another minor or exact version, and never for a channel or a new patch. Default: the version of the existing cluster, otherwise the latest patch of v1.37."
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  from:
    description: Name of a saved cluster to copy into a new VPC, with its settings, applications and data. All copies share the original’s certificate authorities, token and Secrets.
    required: false
  topology:
    description: "Preset for `machines`, `balancer`, `mesh` and `network`. `cloud`: EC2 behind a network load balancer. `datacenter`: your own machines behind nginx. `edge`: your own machines, connected by Tailscale. Default: cloud."
    required: false
  machines:
    description: "`ec2` launches instances. `own` uses machines that you register with invite-machines. Default: `ec2` with `topology: cloud`, otherwise `own`."
    required: false
  small-machines:
    description: "Whether to `refuse` or `warn` if your own machine is too small. Servers need 4 cores, 8 GB of memory and 50 GB of disk; agents need 2, 4 and 20. Default: refuse."
    required: false
  machine-network:
    description: "IPv4 range for traffic between your own machines. With Tailscale, nodes use their tailnet addresses instead. Default: the network of each machine’s default route."
    required: false
  mesh:
    description: "How your own machines connect: directly (`none`) or through `tailscale`. Default: `none`, or `tailscale` with `topology: edge`."
    required: false
  tailscale-key:
    description: Name of the SSM parameter with a reusable, tagged Tailscale auth key. Not needed for machines already in your tailnet. See docs/own-machines.md.
    required: false
  tailscale-server:
    description: URL of your own Tailscale control server, such as Headscale.
    required: false
  server-instance-type:
    description: "Instance types for servers, in order of preference. Servers need 8 GiB of memory. Default: t3.large."
    required: false
  agent-instance-type:
    description: "Instance types for agents, in order of preference. The architecture may differ from the servers’. Default: t3.large."
    required: false
  agent-capacity-type:
    description: "`on-demand`, or `spot` with on-demand as the fallback. Servers are always on-demand. Default: on-demand."
    required: false
  node-groups:
    description: Groups of agents with different settings, as a YAML list. It lists all agents, and can’t be combined with `agents`. A group has `name` and `count`, and optionally `instance-type`, `architecture`, `capacity-type`, `image`, `labels`, `taints` and `node-setup`.
    required: false
  node-setup:
    description: Script or script file to run as root on each node before RKE2 first starts. At most 16 KiB; `none` removes an earlier script.
    required: false
  volume-size:
    description: "Root volume size in GiB, at least the image’s size. Volumes are gp3, encrypted, and deleted with the node. Default: 30."
    required: false
  image:
    description: "Operating system: `ubuntu-24.04`, `ubuntu-22.04`, `amazon-linux-2023`, or the id of an AMI with the SSM agent. Default: ubuntu-24.04."
    required: false
  baked-image:
    description: "Use an AMI from bake-image, if one matches `image`, the architecture and the RKE2 version. Ignored if `image` is an AMI id. Default: true."
    required: false
  images-bucket:
    description: "Your own bucket for transferring images: s3://BUCKET/FOLDER. Default: one that is deleted with the cluster."
    required: false
  protect:
    description: "Protect the cluster and its disks from expiry and deletion, until a run sets `false`, which on EC2 needs a `ttl`. Requires `cluster-name`. A pull request’s cluster still has an age limit. Default: unchanged. A restore that replaces a protected cluster is protected too."
    required: false
  hold-on-failure:
    description: If the step fails, keep the cluster at least this long for debugging. With `teardown`, this also applies if a later step fails. It doesn’t apply to a cancelled job.
    required: false
  on-busy:
    description: "Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster. Default: fail."
    required: false
  timeout:
    description: "Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run. Default: 20m."
    required: false
  api-access:
    description: "How kubectl reaches the API. `session`: through a Systems Manager tunnel. `balancer`: through the load balancer. `none`: no kubeconfig is written. Default: session."
    required: false
  balancer:
    description: "Load balancer for the API. `nlb`: AWS’s network load balancer. `nginx`: two of your own machines. `none`: clients use one server. Default: `nlb` on EC2, `nginx` with `topology: datacenter`, otherwise `none`."
    required: false
  balancer-address:
    description: "The API’s address: a free IPv4 address in the network of the two nginx machines."
    required: false
  balancer-timeout:
    description: "Idle timeout of the nginx balancer, at least 10m. Default: 1h."
    required: false
  load-balancer:
    description: "Whether the load balancer is `internal` or `internet-facing`. Default: internal."
    required: false
  allowed-cidrs:
    description: CIDR ranges outside the VPC that may reach the load balancer on ports 6443 and 9345. Without a load balancer, they may reach the servers on 6443. `runner` means this machine’s public address, until the job ends.
    required: false
  expose:
    description: TCP ports that the load balancer forwards to your applications. 80 and 443 go to the ingress controller, others to a hostPort or NodePort.
    required: false
  expose-cidrs:
    description: "CIDR ranges outside the VPC that may reach the exposed ports, or `none`. The word `allowed-cidrs` stands for the ranges of that input. Default: allowed-cidrs."
    required: false
  address-url:
    description: "URL that returns this machine’s public IPv4 address, for `runner` in `allowed-cidrs`. Default: https://checkip.amazonaws.com."
    required: false
  tls-san:
    description: Extra names and addresses for the API’s certificate.
    required: false
  vpc-id:
    description: "VPC to use. Default: the VPC of `subnet-ids`, or the region’s default VPC."
    required: false
  subnet-ids:
    description: "Subnets to use, one per zone. Default: the VPC’s private or public subnets, whichever reach AWS from more zones."
    required: false
  node-proxy:
    description: URL of the proxy through which nodes reach the internet, optionally followed by host names to reach without it. The cluster’s own addresses are added for you.
    required: false
  node-ca:
    description: CA certificates that nodes trust, such as that of a proxy that inspects TLS. PEM text or a file, at most 6 KiB.
    required: false
  security-group-ids:
    description: Up to four extra security groups for all machines.
    required: false
  ports-between-nodes:
    description: Extra ports to open between nodes, such as 9100, 7946/udp or 8000-8010. NodePorts are already open.
    required: false
  create-vpc:
    description: "Create a VPC with public subnets in at least three zones. It is deleted with the cluster. Default: false."
    required: false
  vpc-cidr:
    description: "CIDR range for `create-vpc`. Default: 10.40.0.0/16."
    required: false
  create-endpoints:
    description: "Create the VPC endpoints that subnets without internet access need. They are deleted with the cluster. Default: false."
    required: false
  min-zones:
    description: "Minimum number of zones for the servers, if there are several. Below 3, a zone outage can stop the cluster. Default: 3."
    required: false
  network:
    description: "Preset for the timeouts of etcd and Kubernetes. `lan`: RKE2’s defaults. `wan`: for several sites. `edge`: nodes may be offline for a minute. Default: `lan`, or `edge` with `topology: edge`."
    required: false
  health-check:
    description: "The load balancer’s health check. `fast`: every 10 s, over HTTPS if the API’s TLS settings allow it. `classic`: TCP every 30 s. Default: fast."
    required: false
  cluster-cidr:
    description: "CIDR range for pods. Each node gets a /24, so a /16 fits 256 nodes. Default: 10.42.0.0/16."
    required: false
  service-cidr:
    description: "CIDR range for services. Default: 10.43.0.0/16."
    required: false
  tags:
    description: Up to 35 tags for all resources, as key=value.
    required: false
  instance-profile:
    description: "Existing instance profile for all nodes. Default: new profiles for servers and agents."
    required: false
  permissions-boundary:
    description: Permissions boundary for the nodes’ IAM roles.
    required: false
  iam-path:
    description: "IAM path for the nodes’ roles and instance profiles. See policies/README.md to adapt the policies. Default: /rke2-action/."
    required: false
  kms-key:
    description: "ARN of the KMS key for the cluster’s tokens, kubeconfig and settings. Default: the key from `rke2-action setup`, otherwise aws/ssm, which the whole account can use."
    required: false
  metadata-hop-limit:
    description: "Hop limit of the instance metadata service. At 1, only host-network pods can get a node’s AWS credentials. Above 1, any pod can, and a server’s credentials give admin access to the cluster. Default: 1."
    required: false
  channel-url:
    description: "URL of RKE2’s release channels. Default: https://update.rke2.io/v1-release/channels."
    required: false
  artifact-url:
    description: "Base URL from which nodes download RKE2, as <version>/<file>. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  server-taints:
    description: "Taints for servers, as key=value:Effect, or `none`. RKE2’s install Jobs must tolerate these taints. Ignored without agents, except in an isolated restore. Default: CriticalAddonsOnly=true:NoExecute."
    required: false
  server-labels:
    description: Labels for servers, as key=value.
    required: false
  agent-labels:
    description: Labels for agents, as key=value.
    required: false
  agent-taints:
    description: Taints for agents, as key=value:Effect.
    required: false
  rke2-config:
    description: RKE2’s config.yaml for all nodes, as YAML or a file path. Agents get only the keys that apply to them.
    required: false
  rke2-server-config:
    description: Overrides of `rke2-config` for servers. `key+` appends to a list.
    required: false
  rke2-agent-config:
    description: Overrides of `rke2-config` for agents. `key+` appends to a list.
    required: false
  registries:
    description: RKE2’s registries.yaml, with mirrors and passwords, as YAML or a file path.
    required: false
  audit-policy:
    description: Kubernetes audit policy, as YAML or a file path.
    required: false
  pod-security:
    description: "Pod Security Standard for unlabelled namespaces: `privileged`, `baseline` or `restricted`. Also takes an admission configuration, as YAML or a file path. Default: `privileged`, or `restricted` with RKE2’s CIS profile."
    required: false
  manifests:
    description: "Manifests to apply: a directory, a file or YAML. A later run applies the files that have changed. `none` withdraws those that could not be applied."
    required: false
  storage:
    description: "Default StorageClass of a new cluster. `local`: directories on the nodes. `ebs`: EBS volumes, deleted with the cluster unless their reclaim policy is Retain. `none`: install your own. Default: local."
    required: false
  cloud-provider:
    description: "`none` or `aws`. With `aws`, each LoadBalancer Service gets a load balancer, which is deleted with the cluster. Only for a new cluster. Default: none."
    required: false
  join:
    description: "Whether servers start together (`parallel`) or one after another (`serial`). Default: parallel."
    required: false
  hubble:
    description: "Enable Cilium’s Hubble, with relay and UI. Default: true."
    required: false
  wireguard:
    description: "Encrypt pod traffic with WireGuard. Default: `true`, or `false` with Tailscale."
    required: false
  cilium-values:
    description: Helm values or a HelmChartConfig for rke2-cilium, as YAML or a file path.
    required: false
  backup-to:
    description: "Where to store backups: s3://BUCKET/FOLDER. Each cluster gets a subfolder. The cluster remembers it, until you set `none`."
    required: false
  backup-every:
    description: "Backup interval, such as 6h, or 1d for midnight UTC. `none` ends scheduled backups. Requires `backup-to`. Default: `1d`, but `backup` starts no schedule unasked."
    required: false
  backup-keep:
    description: "Number of backups to keep in S3. Older ones are deleted once a new backup is verified. Default: 14."
    required: false
  restore-from:
    description: "Create the cluster from an etcd snapshot: a file, s3://BUCKET/KEY, or an S3 folder with one cluster’s snapshots, of which the newest is used."
    required: false
  restore-token-file:
    description: File with the original cluster’s token (/var/lib/rancher/rke2/server/token). rke2-action’s own backups need it only if their key is missing from Parameter Store.
    required: false
  restore-max-age:
    description: Refuse to restore a snapshot older than this, so that a nightly test notices when backups stop.
    required: false
  isolate:
    description: "Restore without agents, into a VPC with no outbound access. With `false`, workloads start with the original cluster’s credentials. Default: `true`."
    required: false
  confirm:
    description: The cluster’s name, to confirm removing or replacing a node with local volumes or with pods that can’t move, replacing the only server, or a `ttl` that ends a running cluster earlier.
    required: false
  wait-for:
    description: "When the step ends. `verified`: after the checks. `nodes`: once all nodes are ready, while the checks continue and can still fail the job. `nodes` can’t be combined with drills."
    required: false
    default: verified
  checks:
    description: "Checks to run: `all`, or any of machines, etcd, api, balancer, ingress, leases, nodes, zones, cilium, components, pods, connectivity, ports, encryption, hubble, mesh, certificates, clock, disk, snapshots, secrets, policies, conformance, cis, connectivity-test. `!name` excludes a check."
    required: false
    default: all
  profile:
    description: "Which checks `all` includes. `standard`: all except cis and connectivity-test. `local`: also omits conformance. `quick`: omits every test that starts pods. `full`: `standard`, plus every possible drill except lose-quorum, plus cis on a hardened cluster. Checks named in `checks` run with any profile. Default: standard."
    required: false
  conformance:
    description: "Which conformance tests to run. `smoke`: five tests (minutes). `quick`: all but the serial, slow and disruptive tests (half an hour). `certified`: all, as the CNCF requires (hours; evicts pods). Default: `smoke`, if `profile` includes conformance."
    required: false
  connectivity-test:
    description: "Also run Cilium’s connectivity test. `smoke`: pods, services and nodes (minutes). `offline`: all tests that need no internet (half an hour). `full`: all tests."
    required: false
  cis-image:
    description: "kube-bench image for the cis check. Default: aquasec/kube-bench from Docker Hub."
    required: false
  skip-checks:
    description: "Checks to skip until a date, one per line, such as `zones until 2027-03-01: only two zones here`."
    required: false
    default: ""
  known-failures:
    description: Failures to report as warnings, as YAML or a file path. Each has `check`, `pattern`, `reason` and `until`. Works for connectivity, ports, conformance, cis and connectivity-test.
    required: false
    default: ""
  drills:
    description: "Failures to cause and measure once all checks pass: `none`, or any of lose-one-server, lose-leader, restart-servers, lose-agent, partition-server, lose-zone, lose-balancer, lose-link, lose-quorum."
    required: false
    default: none
  victim:
    description: "The node that drills power off: its name, or a pod on it as NAMESPACE/NAME. Default: the drill chooses one, and with `probe` goes on to each that holds a stateful pod."
    required: false
  settle-time:
    description: How long to retry a failed check. Load balancer targets that are still registering get 5 minutes.
    required: false
    default: 60s
  longest-write-gap:
    description: "How long API writes may fail during a drill, upgrade or scale. Default: 20s, or 120s if an upgrade restarts the only server."
    required: false
  max-write-latency:
    description: Limit for the p99 latency of API writes, such as 500ms.
    required: false
  probe:
    description: URL of your application, such as http://SERVICE.NAMESPACE/health. Two nodes request it up to ten times a second during a drill, upgrade or scale.
    required: false
  longest-probe-gap:
    description: "How long `probe` may go unanswered. Default: 20s."
    required: false
  max-probe-latency:
    description: Limit for the p99 latency of `probe`.
    required: false
  max-failed-probes:
    description: "How many `probe` requests may fail in each loss of a drill, or in an upgrade or scale. Default: any number, but not for more than 120s continuously."
    required: false
  report-path:
    description: "Path of the JSON report. Default: ha-report.json in RUNNER_TEMP."
    required: false
  html-path:
    description: "Path of the HTML report. Default: ha-report.html next to `report-path`."
    required: false
  compare-with:
    description: An earlier ha-report.json to compare with.
    required: false
  junit-path:
    description: Path of an additional JUnit XML report.
    required: false
  drain-timeout:
    description: "How long draining a node may take. Default: 10m before a restart, and 5m before a removal."
    required: false
  max-failed-writes:
    description: "Share of API writes that may fail, such as 0.5%. Default: 1%, but at least 100 writes; no limit with a single server or without a load balancer."
    required: false
  longest-server-outage:
    description: "How long one server’s API or etcd may be down. Default: 120s, or `longest-write-gap` if that is longer; no limit with a single server."
    required: false
  job-status:
    description: "Don’t set this. GitHub fills it in for `teardown: on-failure`."
    required: false
    default: ${{ job.status }}
outputs:
  cluster-name:
    description: Name of the cluster, given or generated.
  cluster:
    description: JSON with `name`, `region`, `endpoint` (the API), `host` (the load balancer), `servers` and `agents` (names and private addresses), and `exposed` (host:port for each port in `expose`). It has no secrets.
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: When the cluster expires, such as 2026-11-21T19:00:00Z. The year is 9999 if it never expires.
  cost-estimate-usd:
    description: The cluster’s cost at list prices until `expires-at`, or per month if it is protected. Traffic is not included. Empty if prices can’t be read.
  kubeconfig-path:
    description: Path of the admin kubeconfig, readable in this job only.
  verdict:
    description: "`pass` or `fail`, or `pending` with `wait-for: nodes`."
  skipped-gates:
    description: Which of the three main tests (quorum, conformance, connectivity) did not run in full, separated by commas.
  caveats:
    description: "What limits a `pass`: omitted checks, missing components, warnings and a simulation. Empty if nothing does."
  report-path:
    description: Path of the JSON report.
  html-path:
    description: Path of the HTML report.
  requests-path:
    description: Directory with a CSV request log for each drill, upgrade or scale. Empty if none ran.
runs:
  using: node24
  main: ../../dist/cluster/index.js
  post: ../../dist/cluster/post.js
  post-if: always()
