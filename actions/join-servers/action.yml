# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Join RKE2 servers
description: Joins the other servers, and waits until each is a healthy etcd voter.
author: rke2-action
branding:
  icon: git-merge
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster, and the tag on all its resources. In a GitHub job, the root action and provision-nodes create a temporary cluster without it, and later steps use that one.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  config:
    description: Settings as YAML or a file path, with input names as keys. An input that you set overrides the file.
    required: false
  topology:
    description: "Preset for machines, balancer, mesh and network. cloud: EC2 behind a network load balancer. datacenter: your own machines behind nginx and keepalived. edge: your own machines at several sites, connected by Tailscale. Default: cloud."
    required: false
  agents:
    description: "Number of agents (workers), 0 to 1000. More than 256 nodes need a larger cluster-cidr. Default: 3, or 2 with topology: edge."
    required: false
  hold-on-failure:
    description: If the step fails, keep the cluster at least this long for debugging, and print how to open a shell. With teardown, later steps count too. A cancelled job keeps nothing.
    required: false
  on-busy:
    description: "If another run is using the cluster: fail, or wait up to timeout. Default: fail."
    required: false
  timeout:
    description: "Timeout for each wait. A phase may have several. Default: 20m."
    required: false
  tls-san:
    description: Extra names and addresses for the API certificate, besides the load balancer’s. At most 30 kB.
    required: false
  network:
    description: "Timeouts of etcd and Kubernetes. lan: RKE2’s defaults. wan: for several sites. edge: nodes may be offline for a minute. Default: edge with topology: edge, otherwise lan."
    required: false
  cluster-cidr:
    description: "CIDR range for pods. Each node gets a /24, so a /16 fits 256 nodes. Default: 10.42.0.0/16."
    required: false
  service-cidr:
    description: "CIDR range for services. Default: 10.43.0.0/16."
    required: false
  artifact-url:
    description: "Where nodes download RKE2, as <version>/<file>. Use a mirror for air-gapped clusters. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  server-taints:
    description: "Taints for servers, key=value:Effect. Not applied without agents. RKE2’s install Jobs must tolerate them. Default: CriticalAddonsOnly=true:NoExecute."
    required: false
  server-labels:
    description: Labels for servers, key=value.
    required: false
  rke2-config:
    description: RKE2’s config.yaml for all nodes, as YAML or a file path. Agents get only the agent keys. Unknown keys are rejected.
    required: false
  rke2-server-config:
    description: RKE2 settings for servers only. They override rke2-config; key+ appends to a list.
    required: false
  registries:
    description: RKE2’s registries.yaml, as YAML or a file path. Passwords reach the nodes through Parameter Store.
    required: false
  audit-policy:
    description: Kubernetes audit policy, as YAML or a file path. Servers log to /var/lib/rancher/rke2/server/logs/audit.log.
    required: false
  pod-security:
    description: "Pod Security Standard for unlabelled namespaces: privileged, baseline or restricted; or an admission file with your own exemptions, as YAML or a file path. Default: privileged, or restricted with profile: cis in rke2-config."
    required: false
  join:
    description: "How servers join. parallel: all start together, though etcd admits one at a time. serial: one after another. Default: parallel."
    required: false
outputs:
  cluster:
    description: "JSON without secrets: name, region, endpoint (the API), host (the load balancer), servers and agents (names and private addresses). With expose, exposed has each port’s host:port. With cloud: local, endpoint, host and exposed are on this runner’s loopback."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: The cluster’s expiry in UTC, such as 2026-11-21T19:00:00Z. Year 9999 if protected.
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/join-servers/index.js
  post: ../../dist/join-servers/post.js
  post-if: always()
