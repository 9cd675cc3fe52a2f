# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Tear an RKE2 cluster down
description: Deletes a cluster with all its resources, and checks that nothing is left.
author: rke2-action
branding:
  icon: trash-2
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  protect:
    description: Set to `false` to delete a protected cluster.
    required: false
  on-busy:
    description: Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.
    required: false
    default: fail
  timeout:
    description: Timeout for the whole deletion.
    required: false
    default: 20m
  confirm:
    description: The cluster’s name. At a terminal, the command asks for it before it erases volumes or your own machines. Workflows and scripts without a terminal don’t need it.
    required: false
  dry-run:
    description: Only show what would be deleted.
    required: false
    default: "false"
  keep-existing:
    description: Don’t delete a cluster that worked before this run. For cleanup jobs.
    required: false
    default: "false"
  only-own:
    description: Don’t delete a cluster that another run created, unless this run has taken it over. For cleanup jobs, which run even if the main job created nothing.
    required: false
    default: "false"
  job-status:
    description: Don’t set this. GitHub fills it in, so that a cancelled job doesn’t wait for a background verification.
    required: false
    default: ${{ job.status }}
outputs:
  residue:
    description: The resources that are left, as JSON by kind. The step fails if there are any, unless `hold-on-failure`, `only-own` or `keep-existing` kept the cluster.
  removed:
    description: What was deleted (or would be, in a dry run), as JSON by kind.
  doubtful:
    description: "Resources that were kept because their owner is uncertain, as a JSON list: cluster, kind, id, name, why, usdPerMonth (null if unknown) and the command that deletes each. These resources don’t fail the step."
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/teardown/index.js
