# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Install Cilium on RKE2
description: Applies Cilium values to a new or running cluster, and waits until Cilium runs on every node and DNS answers.
author: rke2-action
branding:
  icon: share-2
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
  servers:
    description: "Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, or 1 with topology: edge."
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
  hubble:
    description: "Enable Hubble, with relay and UI. Default: true."
    required: false
  wireguard:
    description: "Encrypt pod traffic with WireGuard. Default: true, unless Tailscale already encrypts it."
    required: false
  cilium-values:
    description: Values or a HelmChartConfig for rke2-cilium, as YAML or a file path. Unknown keys and values that can’t work on AWS are rejected.
    required: false
outputs:
  cluster:
    description: "JSON without secrets: name, region, endpoint (the API), host (the load balancer), servers and agents (names and private addresses). With expose, exposed has each port’s host:port. With cloud: local, endpoint, host and exposed are on this runner’s loopback."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: The cluster’s expiry in UTC, such as 2026-11-21T19:00:00Z. Year 9999 if protected.
  kubeconfig-path:
    description: "Path of the admin kubeconfig, with cloud: local, or if a step of this job had api-access in config. Then KUBECONFIG is set too."
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/install-cilium/index.js
  post: ../../dist/install-cilium/post.js
  post-if: always()
