# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Fetch logs and state of every node
description: Collects logs and state of every machine of a cluster in files, without secrets.
author: rke2-action
branding:
  icon: file-text
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  logs-of:
    description: "Namespaces whose pods’ current and previous logs are collected, separated by commas: printed at the end of a failed job, or saved by logs and diagnose. Everyone who can read the run can read these logs, and secrets of your application are not recognized."
    required: false
    default: ""
outputs:
  directory:
    description: Directory with summary.txt, and for each node <node>/node.log, pods.log and machine.json.
  archive:
    description: Path of a .tar.gz in this directory with all files, for a bug report.
runs:
  using: node24
  main: ../../dist/node-logs/index.js
