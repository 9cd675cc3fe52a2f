# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Join RKE2 agents
description: Joins all agents (workers) to the cluster, in parallel.
author: rke2-action
branding:
  icon: users
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  config:
    description: Settings as YAML or a file path, with input names as keys. Inputs override these settings.
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  node-groups:
    description: Groups of agents with different settings, as a YAML list. It lists all agents, and can’t be combined with `agents`. A group has `name` and `count`, and optionally `instance-type`, `architecture`, `capacity-type`, `image`, `labels`, `taints` and `node-setup`.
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
  artifact-url:
    description: "Base URL from which nodes download RKE2, as <version>/<file>. Default: https://github.com/rancher/rke2/releases/download."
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
  rke2-agent-config:
    description: Overrides of `rke2-config` for agents. `key+` appends to a list.
    required: false
  registries:
    description: RKE2’s registries.yaml, with mirrors and passwords, as YAML or a file path.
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
  main: ../../dist/join-agents/index.js
  post: ../../dist/join-agents/post.js
  post-if: always()
