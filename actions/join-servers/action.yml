# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Join RKE2 servers
description: Joins the other servers, and waits until each is a healthy voting member of etcd.
author: rke2-action
branding:
  icon: git-merge
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  config:
    description: Settings as YAML or a file path, with input names as keys. Inputs override these settings.
    required: false
  agents:
    description: "Number of agents (workers), 0 to 1000. Default: 3, or 2 with `topology: edge`."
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
  hold-on-failure:
    description: If the step fails, keep the cluster at least this long for debugging. With `teardown`, this also applies if a later step fails. It doesn’t apply to a cancelled job.
    required: false
  on-busy:
    description: "Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster. Default: fail."
    required: false
  timeout:
    description: "Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run. Default: 20m."
    required: false
  tls-san:
    description: Extra names and addresses for the API’s certificate.
    required: false
  network:
    description: "Preset for the timeouts of etcd and Kubernetes. `lan`: RKE2’s defaults. `wan`: for several sites. `edge`: nodes may be offline for a minute. Default: `lan`, or `edge` with `topology: edge`."
    required: false
  cluster-cidr:
    description: "CIDR range for pods. Each node gets a /24, so a /16 fits 256 nodes. Default: 10.42.0.0/16."
    required: false
  service-cidr:
    description: "CIDR range for services. Default: 10.43.0.0/16."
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
  rke2-config:
    description: RKE2’s config.yaml for all nodes, as YAML or a file path. Agents get only the keys that apply to them.
    required: false
  rke2-server-config:
    description: Overrides of `rke2-config` for servers. `key+` appends to a list.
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
  join:
    description: "Whether servers start together (`parallel`) or one after another (`serial`). Default: parallel."
    required: false
outputs:
  cluster:
    description: JSON with `name`, `region`, `endpoint` (the API), `host` (the load balancer), `servers` and `agents` (names and private addresses), and `exposed` (host:port for each port in `expose`). It has no secrets.
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: When the cluster expires, such as 2026-11-21T19:00:00Z. The year is 9999 if it never expires.
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/join-servers/index.js
  post: ../../dist/join-servers/post.js
  post-if: always()
