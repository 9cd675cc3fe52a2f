# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Provision nodes for RKE2
description: Creates the machines, the load balancer and the security groups of a cluster, in your AWS account or on the runner.
author: rke2-action
branding:
  icon: server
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
  teardown:
    description: "When to delete the cluster at the end of the job: `always`, `never`, `on-failure`, or `config` to use the value in `config`. A named cluster otherwise ignores that value, because its later phases may run in other jobs. Default: `never` with `cluster-name`, otherwise the value in `config`, or `always`."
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
  registries:
    description: RKE2’s registries.yaml, with mirrors and passwords, as YAML or a file path.
    required: false
  storage:
    description: "Default StorageClass of a new cluster. `local`: directories on the nodes. `ebs`: EBS volumes, deleted with the cluster unless their reclaim policy is Retain. `none`: install your own. Default: local."
    required: false
  cloud-provider:
    description: "`none` or `aws`. With `aws`, each LoadBalancer Service gets a load balancer, which is deleted with the cluster. Only for a new cluster. Default: none."
    required: false
  hubble:
    description: "Enable Cilium’s Hubble, with relay and UI. Default: true."
    required: false
  wireguard:
    description: "Encrypt pod traffic with WireGuard. Default: `true`, or `false` with Tailscale."
    required: false
  confirm:
    description: The cluster’s name, to confirm a `ttl` that ends a running cluster earlier than it is due to expire.
    required: false
  job-status:
    description: Don’t set this. GitHub fills it in, so that a failed job can be explained.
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
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/provision-nodes/index.js
  post: ../../dist/provision-nodes/post.js
  post-if: always()
