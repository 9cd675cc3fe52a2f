# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Bootstrap the first RKE2 server
description: Starts the first server of the cluster, with the Cilium values in place before its first start.
author: rke2-action
branding:
  icon: play-circle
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
  servers:
    description: "Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, with topology: edge 1."
    required: false
  agents:
    description: "Number of agents (worker nodes), 0 to 1000. More than 256 nodes need a larger cluster-cidr. Default: 3, with topology: edge 2."
    required: false
  hold-on-failure:
    description: "If the step fails, keep the cluster for at least this long for debugging, and print how to open a shell on each machine. With teardown this also applies if a later step of the job fails; sweep deletes the cluster afterwards. A cancelled job keeps nothing. Default: the expiry of the cluster does not change."
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
  tls-san:
    description: More DNS names and addresses for the API server’s certificate. It always includes the load balancer.
    required: false
  network:
    description: "How patient etcd and Kubernetes are with the links between nodes. lan: RKE2’s defaults. wan: for nodes at several sites. edge: nodes may be cut off for a minute. Default: edge with topology: edge, otherwise lan."
    required: false
  cluster-cidr:
    description: "CIDR range for pods. Each node gets a /24: a /16 is enough for 256 nodes, a /14 for 1024. Default: 10.42.0.0/16."
    required: false
  service-cidr:
    description: "CIDR range for services. Default: 10.43.0.0/16."
    required: false
  artifact-url:
    description: "Where nodes download RKE2 from, as <version>/<file>. Use your own mirror for air-gapped clusters. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  server-taints:
    description: "Taints for servers, key=value:Effect. Not set if agents is 0, since workloads need a node. Taints that RKE2’s install jobs don’t tolerate are rejected. Default: CriticalAddonsOnly=true:NoExecute."
    required: false
  server-labels:
    description: Labels for servers, key=value.
    required: false
  rke2-config:
    description: "More settings of RKE2 for all nodes: a config.yaml, as YAML or as the path of a file. Agents get those that agents have. Unknown keys are rejected."
    required: false
  rke2-server-config:
    description: The same for servers only. It overrides rke2-config; key+ adds to its list.
    required: false
  registries:
    description: "Container registries: RKE2’s registries.yaml, as YAML or as the path of a file. Passwords in it reach the nodes through Parameter Store."
    required: false
    default: ""
  audit-policy:
    description: Audit policy of Kubernetes, as YAML or as the path of a file. The servers log to /var/lib/rancher/rke2/server/logs/audit.log.
    required: false
  pod-security:
    description: "Pod Security Standard for namespaces without a label for it: privileged, baseline or restricted. Default: privileged, and restricted with profile: cis in rke2-config."
    required: false
  manifests:
    description: "Kubernetes manifests that RKE2 applies when the cluster starts: a directory, a file or YAML. A HelmChartConfig changes one of RKE2’s charts."
    required: false
    default: ""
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
  cilium-values:
    description: "More values for the rke2-cilium chart, or a whole HelmChartConfig: as YAML or as the path of a file. Unknown keys, and values that can’t work on AWS, are rejected."
    required: false
outputs:
  cluster:
    description: "The cluster as JSON: name, region, endpoint (of the API), host (its load balancer), servers and agents, each with name and private address. With expose also exposed, the host:port for each port, which with cloud: local is on this runner. It contains no secret."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: "When the cluster expires and a sweep may delete it, in UTC: 2026-11-21T19:00:00Z. In the year 9999 if it is protected."
runs:
  using: node24
  main: ../../dist/bootstrap-first-server/index.js
  post: ../../dist/bootstrap-first-server/post.js
  post-if: always()
