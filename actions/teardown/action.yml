# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Tear an RKE2 cluster down
description: Deletes everything that has the cluster’s tags, and checks that nothing is left. Needs no output of an earlier step.
author: rke2-action
branding:
  icon: trash-2
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  protect:
    description: Set false to delete a cluster that is protected.
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout of the whole deletion. Most clusters need 3 minutes.
    required: false
    default: 20m
  dry-run:
    description: Only show what would be deleted.
    required: false
    default: "false"
  keep-existing:
    description: "Keep a cluster that worked before this run, as teardown: on-failure does. For a cleanup job."
    required: false
    default: "false"
  only-own:
    description: Keep a cluster that another run created, unless this run has taken it over. For a cleanup job, which also runs after a job that failed before it created anything.
    required: false
    default: "false"
  job-status:
    description: "Don’t set this. GitHub fills in the job status: a cancelled job has no time to wait for a verification in the background."
    required: false
    default: ${{ job.status }}
outputs:
  residue:
    description: "What is left of the cluster, as JSON by kind. The step fails unless all lists are empty, or the cluster was kept on purpose (hold-on-failure, only-own, keep-existing): then a notice says why."
  removed:
    description: What was deleted, or in a dry run would be, as JSON by kind.
runs:
  using: node24
  main: ../../dist/teardown/index.js
