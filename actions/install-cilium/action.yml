# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Install Cilium on RKE2
description: Applies Cilium values to a new or running cluster, and waits until Cilium runs on every node and DNS answers.
author: rke2-action
branding:
  icon: share-2
  color: blue
inputs:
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
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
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
  hubble:
    description: "Enable Cilium’s Hubble, with relay and UI. Default: true."
    required: false
  wireguard:
    description: "Encrypt pod traffic with WireGuard. Default: `true`, or `false` with Tailscale."
    required: false
  cilium-values:
    description: Helm values or a HelmChartConfig for rke2-cilium, as YAML or a file path.
    required: false
outputs:
  cluster:
    description: JSON with `name`, `region`, `endpoint` (the API), `host` (the load balancer), `servers` and `agents` (names and private addresses), and `exposed` (host:port for each port in `expose`). It has no secrets.
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: When the cluster expires, such as 2026-11-21T19:00:00Z. The year is 9999 if it never expires.
  kubeconfig-path:
    description: "Path of the admin kubeconfig. This output and KUBECONFIG are set only with `cloud: local`, or if a step of this job had `api-access` in `config`."
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/install-cilium/index.js
  post: ../../dist/install-cilium/post.js
  post-if: always()
