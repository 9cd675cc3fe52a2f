# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Run a script on RKE2 nodes
description: Runs a script as root on nodes of a cluster, without SSH, and shows the output of each node.
author: rke2-action
branding:
  icon: terminal
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  on:
    description: "Where to run it: all, servers, agents, a group of node-groups, or nodes such as demo-agent-1 or just agent-1. Separate several by commas."
    required: true
  timeout:
    description: How long it may run. Then it is stopped.
    required: false
    default: 20m
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  run:
    description: "The script, at most 16 KiB. Without a first line #!, it runs in bash -e -o pipefail. Systems Manager keeps the script and its output for 30 days, so neither is a place for secrets."
    required: true
outputs:
  exit-code:
    description: The highest exit code of all nodes. 124 after the timeout, 255 if the result of a node is unknown.
  stdout:
    description: The standard output of all nodes, one after another, without their names.
  results-path:
    description: Path of a JSON list with node, status, exitCode, stdout and stderr for each node.
runs:
  using: node24
  main: ../../dist/exec/index.js
