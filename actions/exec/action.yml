# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Run a script on RKE2 nodes
description: Runs a script as root on nodes of a cluster, without SSH, and shows the output of each node.
author: rke2-action
branding:
  icon: terminal
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  on:
    description: "Nodes to run on, separated by commas: `all`, `servers`, `agents`, a node group, or names such as agent-1."
    required: true
  timeout:
    description: Stop the command after this long.
    required: false
    default: 20m
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  run:
    description: "The script, at most 16 KiB. Without a #! line, it runs in `bash -e -o pipefail`."
    required: true
outputs:
  exit-code:
    description: "The highest exit code of all nodes: 124 after a timeout, 125 if output was dropped, 255 if a node’s result is unknown."
  stdout:
    description: The standard output of all nodes, concatenated, without node names.
  results-path:
    description: Path of a JSON list with node, status, exitCode, stdout and stderr for each node.
runs:
  using: node24
  main: ../../dist/exec/index.js
