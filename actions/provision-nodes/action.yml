# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Provision nodes for RKE2
description: Creates the machines, the load balancer and the security groups of a cluster in your AWS account.
author: rke2-action
branding:
  icon: server
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  config:
    description: "Settings as YAML: inline, or the path of a file. Keys are the names of the inputs. An input that differs from its default overrides the file."
    required: false
  topology:
    description: "Where the cluster is. cloud: on EC2 instances behind a network load balancer. datacenter: on your own machines, behind two machines with nginx and keepalived. edge: on your own machines in different places, connected by Tailscale. It selects machines, balancer, mesh and network, which you can also set by themselves. Default: cloud."
    required: false
  machines:
    description: "ec2: the action creates EC2 instances. own: your own machines, which join with the command of the action invite-machines. Default: ec2 with topology: cloud, otherwise own."
    required: false
  small-machines:
    description: "With machines: own, what happens if one has less than a server needs (4 cores, 8 GB of memory, a 50 GB disk) or an agent (2, 4, 20). Default: refuse."
    required: false
  machine-network:
    description: "With machines: own, the IPv4 range of the network between the nodes, for machines with several networks. Default: the network of each machine’s default route."
    required: false
  mesh:
    description: "none: your machines reach one another by their own addresses. tailscale: they join your tailnet first, and the cluster uses only its addresses. Default: tailscale with topology: edge, otherwise none."
    required: false
  tailscale-key:
    description: "With mesh: tailscale, the name of a parameter in Parameter Store with an auth key, which must be reusable and tagged. docs/own-machines.md says when it should be ephemeral. Only the machines read it. Machines that are in your tailnet already need none."
    required: false
  tailscale-server:
    description: "With mesh: tailscale, the URL of your own control server, such as Headscale. Default: Tailscale’s."
    required: false
  servers:
    description: "Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, with topology: edge 1."
    required: false
  agents:
    description: "Number of agents (worker nodes), 0 to 1000. More than 256 nodes need a larger cluster-cidr. Default: 3, with topology: edge 2."
    required: false
  server-instance-type:
    description: "EC2 instance types for servers, in order of preference: the next one is used if AWS has no capacity. They need at least 8 GiB of memory. Default: t3.large."
    required: false
  agent-instance-type:
    description: "EC2 instance types for agents, in order of preference. Their architecture may differ from that of the servers. Default: t3.large."
    required: false
  agent-capacity-type:
    description: "on-demand or spot. Falls back to on-demand if there is no spot capacity. Servers are always on-demand. Default: on-demand."
    required: false
  node-groups:
    description: "Groups of agents with different settings, as a YAML list: name, count, instance-type, architecture, capacity-type, image, labels, taints, node-setup. Replaces agents. What a group leaves out comes from the other inputs."
    required: false
  node-setup:
    description: A script, or the path of a file with one, that runs as root on each node before RKE2 first starts there. At most 16 KiB. Exit code 194 reboots the node and runs it again. It is no place for secrets, because Systems Manager keeps commands for 30 days. none removes it.
    required: false
  volume-size:
    description: "Size of each node’s root volume in GiB, at least that of the image. Data disks of an image keep their size. All volumes are gp3, encrypted, and deleted with the node. Default: 30."
    required: false
  image:
    description: "Operating system: ubuntu-24.04, ubuntu-22.04, amazon-linux-2023, or the id (ami-…) of an image with the SSM agent. Default: ubuntu-24.04."
    required: false
  baked-image:
    description: "Whether new machines start from an image that bake-image has made for this RKE2 version, operating system and architecture, if there is one. Not used if image is the id of an image. Default: true."
    required: false
  ttl:
    description: "Lifetime of the cluster, counted from each run that sets it. After it the machines stop by themselves, and sweep deletes the cluster. Default: 4h."
    required: false
  protect:
    description: "With true, the cluster never expires, and nothing deletes it or its disks until a run sets false. Default: as the cluster has it, and false for a new one."
    required: false
  hold-on-failure:
    description: "If the step fails, keep the cluster for at least this long for debugging, and print how to open a shell on each machine. With teardown this also applies if a later step of the job fails; sweep deletes the cluster afterwards. A cancelled job keeps nothing. Default: the expiry of the cluster does not change."
    required: false
  logs-of:
    description: "Namespaces whose pods’ current and previous logs are collected, separated by commas: printed at the end of a failed job, or saved by logs and diagnose. Everyone who can read the run can read these logs, and secrets of your application are not recognized."
    required: false
    default: ""
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
  balancer:
    description: "nlb: a network load balancer in front of the servers. nginx: two of your own machines, of which one at a time has balancer-address. none: no load balancer and no cost for it; the kubeconfig then contains the address of one server. Default: nlb on EC2, nginx with topology: datacenter, otherwise none."
    required: false
  balancer-address:
    description: "With balancer: nginx, the address of the API: a free IPv4 address in the network of the two machines."
    required: false
  balancer-timeout:
    description: "With balancer: nginx, after how long an idle connection is closed, at least 10m. Default: 1h."
    required: false
  load-balancer:
    description: "Whether the load balancer has private (internal) or public (internet-facing) addresses. Default: internal."
    required: false
  allowed-cidrs:
    description: "CIDR ranges that may reach the load balancer on 6443 and 9345 (with balancer: none the servers on 6443), in addition to the VPC. runner stands for the public address of this job."
    required: false
  expose:
    description: "Ports that the load balancer also forwards to the agents, for applications: 80 and 443 reach RKE2’s ingress controller, others a NodePort or hostPort."
    required: false
  expose-cidrs:
    description: "CIDR ranges that may reach the ports in expose, in addition to the VPC. Default: those of allowed-cidrs."
    required: false
  address-url:
    description: "URL that returns the caller’s public IPv4 address, for runner in allowed-cidrs and expose-cidrs. Default: https://checkip.amazonaws.com."
    required: false
  vpc-id:
    description: "VPC to use. Default: the VPC of subnet-ids, or the default VPC of the region."
    required: false
  subnet-ids:
    description: "Subnets to use: one per zone, all in the same VPC. Default: one in each zone of the VPC, all public, or all private with a way to AWS."
    required: false
  security-group-ids:
    description: "More security groups for all machines, besides the cluster’s own: for example one that a database accepts."
    required: false
  ports-between-nodes:
    description: "More ports that nodes may reach on one another, for programs in the host’s network: 9100 for Prometheus’ node-exporter, or 7946/udp, 8000-8010. Those of RKE2, Cilium and NodePorts are open already."
    required: false
  create-vpc:
    description: "Create a VPC for the cluster, with public subnets in three zones (more with min-zones). It is deleted with the cluster. Default: false."
    required: false
  vpc-cidr:
    description: "CIDR range of the VPC that create-vpc creates. Default: 10.40.0.0/16."
    required: false
  create-endpoints:
    description: "Create the VPC endpoints that the SSM agent needs, for private subnets without internet access. They are deleted with the cluster. Default: false."
    required: false
  min-zones:
    description: "Minimum number of zones for a cluster with several servers. With fewer than 3, the loss of one zone may be the loss of the cluster. Default: 3."
    required: false
  health-check:
    description: "Health checks of the load balancer: fast is an HTTPS request every 10 s with a threshold of 2, classic a TCP connection every 30 s with a threshold of 3. Default: fast."
    required: false
  cluster-cidr:
    description: "CIDR range for pods. Each node gets a /24: a /16 is enough for 256 nodes, a /14 for 1024. Default: 10.42.0.0/16."
    required: false
  service-cidr:
    description: "CIDR range for services. Default: 10.43.0.0/16."
    required: false
  tags:
    description: Your own tags for all created resources, key=value.
    required: false
  instance-profile:
    description: "Your own instance profile, which servers and agents then share. Default: one is created for the servers, and one with fewer rights for the agents."
    required: false
  permissions-boundary:
    description: Permissions boundary for the nodes’ IAM roles, if your account requires one.
    required: false
  iam-path:
    description: "IAM path for the nodes’ roles and instance profiles, if your account requires one. policies/README.md describes how to adapt the policies. Default: /rke2-action/."
    required: false
  kms-key:
    description: "ARN of the KMS key that encrypts the cluster’s tokens, kubeconfig and settings in Parameter Store. Default: the key of `rke2-action setup`, or else aws/ssm, which everyone in the account may use."
    required: false
  metadata-hop-limit:
    description: "IMDS hop limit. With 1, pods can’t get the machine’s AWS credentials, unless they use the host network. Above 1, every pod may get them, and the role of a server is enough to administer the cluster. Default: 1."
    required: false
  rke2-version:
    description: "RKE2 version: stable, latest, a minor version such as v1.35, or an exact one such as v1.35.4+rke2r1."
    required: false
    default: stable
  channel-url:
    description: "URL of the RKE2 release channels, for stable, latest and minor versions. Default: https://update.rke2.io/v1-release/channels."
    required: false
  artifact-url:
    description: "Where nodes download RKE2 from, as <version>/<file>. Use your own mirror for air-gapped clusters. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  storage:
    description: "Default StorageClass of a new cluster. local: volumes are directories on the disks of the nodes. ebs: they are EBS volumes, deleted with the cluster. none: install your own. Default: local."
    required: false
  cloud-provider:
    description: "aws installs AWS’s cloud controller in a new cluster, which creates a load balancer for each Service of type LoadBalancer. They are deleted with the cluster. Default: none."
    required: false
  hubble:
    description: "Enable Hubble, with relay and UI, to see network flows. Default: true."
    required: false
  wireguard:
    description: "Encrypt pod traffic between nodes with WireGuard. Default: true, with mesh: tailscale false, as Tailscale encrypts it already."
    required: false
  job-status:
    description: Don’t set this. GitHub fills in the job status, so that the post step can explain a failed job.
    required: false
    default: ${{ job.status }}
outputs:
  cluster-name:
    description: "Name of the cluster: the input, or the name that this step has made up."
  cluster:
    description: "The cluster as JSON: name, region, endpoint (of the API), host (its load balancer), servers and agents, each with name and private address. With expose also exposed, the host:port for each port, which with cloud: local is on this runner. It contains no secret."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: "When the cluster expires and a sweep may delete it, in UTC: 2026-11-21T19:00:00Z. In the year 9999 if it is protected."
  cost-estimate-usd:
    description: Cost of the machines, volumes, load balancer, public addresses and VPC endpoints from now until expires-at (for a month if the cluster is protected), in USD, by AWS’s price list. Empty when prices cannot be read; the log says why.
runs:
  using: node24
  main: ../../dist/provision-nodes/index.js
  post: ../../dist/provision-nodes/post.js
  post-if: always()
