# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Fetch logs and state of every node
description: Saves the logs and state of every machine to files, with secrets removed.
author: rke2-action
branding:
  icon: file-text
  color: blue
inputs:
  cloud:
    description: "`aws` or `local`. The step fails if the job uses the other cloud. Default: the job’s cloud."
    required: false
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  logs-of:
    description: Namespaces whose pod logs are printed after a failure, or saved by logs and diagnose. "*", in quotes, means all. Anyone who can see the run can read the logs, and only obvious secrets are masked.
    required: false
    default: ""
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
outputs:
  directory:
    description: Directory with summary.txt, and for each node <node>/node.log, pods.log and machine.json.
  cause:
    description: Why applications don’t work, in one line, for a commit status. Empty if no cause was found.
  archive:
    description: Path of a .tar.gz of all the files, for a bug report.
runs:
  using: node24
  main: ../../dist/node-logs/index.js
