# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Install Cilium on RKE2
description: Applies Cilium values, also to a running cluster, and waits until Cilium runs on every node.
author: rke2-action
branding:
  icon: share-2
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
  main: ../../dist/install-cilium/index.js
  post: ../../dist/install-cilium/post.js
  post-if: always()
