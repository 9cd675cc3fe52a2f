# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Save an RKE2 cluster
description: Stops a cluster and saves it with its applications and data, so that copies of it can be started.
author: rke2-action
branding:
  icon: save
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  ttl:
    description: "How long to keep the saved cluster before a sweep deletes it. If unset, it gets at least the lifetime of the save that it replaces, and with `then: delete` the time that the cluster had left. The original cluster’s `ttl` doesn’t change. Default: 7d."
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  on-busy:
    description: Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.
    required: false
    default: fail
  timeout:
    description: Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run.
    required: false
    default: 20m
  as:
    description: Name of the saved cluster, for use with `from`. A completed save replaces any earlier save of that name.
    required: true
  then:
    description: Whether to `start` or `delete` the cluster after saving it. If the save fails, the cluster is started again.
    required: false
    default: start
outputs:
  saved:
    description: The id of this save, such as shop/20261121T190000Z-demo.
  image-ids:
    description: The image of each machine, as a JSON list.
  expires-at:
    description: The saved cluster’s expiry in UTC, such as 2026-11-28T19:00:00Z.
runs:
  using: node24
  main: ../../dist/save/index.js
  post: ../../dist/save/post.js
  post-if: always()
