# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Join RKE2 agents
description: Joins all agents together and sets their role label. Can run while servers are still joining.
author: rke2-action
branding:
  icon: users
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
  node-groups:
    description: "Groups of agents with different settings, as a YAML list: name, count, instance-type, architecture, capacity-type, image, labels, taints, node-setup. Replaces agents. What a group leaves out comes from the other inputs."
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
  artifact-url:
    description: "Where nodes download RKE2 from, as <version>/<file>. Use your own mirror for air-gapped clusters. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  agent-labels:
    description: Labels for agents, key=value. The role label worker is always set.
    required: false
  agent-taints:
    description: Taints for agents, key=value:Effect.
    required: false
  rke2-config:
    description: "More settings of RKE2 for all nodes: a config.yaml, as YAML or as the path of a file. Agents get those that agents have. Unknown keys are rejected."
    required: false
  rke2-agent-config:
    description: The same for agents only. It overrides rke2-config; key+ adds to its list.
    required: false
  registries:
    description: "Container registries: RKE2’s registries.yaml, as YAML or as the path of a file. Passwords in it reach the nodes through Parameter Store."
    required: false
    default: ""
outputs:
  cluster:
    description: "The cluster as JSON: name, region, endpoint (of the API), host (its load balancer), servers and agents, each with name and private address. With expose also exposed, the host:port for each port, which with cloud: local is on this runner. It contains no secret."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: "When the cluster expires and a sweep may delete it, in UTC: 2026-11-21T19:00:00Z. In the year 9999 if it is protected."
runs:
  using: node24
  main: ../../dist/join-agents/index.js
  post: ../../dist/join-agents/post.js
  post-if: always()
