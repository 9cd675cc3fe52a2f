# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Join RKE2 agents
description: Joins all agents together and sets their role label.
author: rke2-action
branding:
  icon: users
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
  node-groups:
    description: Groups of agents, instead of agents. A YAML list with name, count, and optionally instance-type, architecture, capacity-type, image, labels, taints and node-setup. Omitted keys come from the other inputs.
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
  artifact-url:
    description: "Where nodes download RKE2, as <version>/<file>. Use a mirror for air-gapped clusters. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  agent-labels:
    description: Labels for agents, key=value. The role label worker is always set.
    required: false
  agent-taints:
    description: Taints for agents, key=value:Effect.
    required: false
  rke2-config:
    description: RKE2’s config.yaml for all nodes, as YAML or a file path. Agents get only the agent keys. Unknown keys are rejected.
    required: false
  rke2-agent-config:
    description: RKE2 settings for agents only. They override rke2-config; key+ appends to a list.
    required: false
  registries:
    description: RKE2’s registries.yaml, as YAML or a file path. Passwords reach the nodes through Parameter Store.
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
  main: ../../dist/join-agents/index.js
  post: ../../dist/join-agents/post.js
  post-if: always()
