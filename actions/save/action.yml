# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Save an RKE2 cluster
description: Stops a cluster and saves it with its applications and data, so that copies of it can be started.
author: rke2-action
branding:
  icon: save
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
  as:
    description: Name of the saved cluster, for the input from. Once this save is complete, it replaces an earlier one of that name.
    required: true
  then:
    description: "What happens to the cluster once it is saved: start it again, or delete it. If the save fails, it is always started again."
    required: false
    default: start
  ttl:
    description: "How long copies may start from it. After that, sweep deletes it. The cluster keeps its own ttl. Default: 7d."
    required: false
outputs:
  saved:
    description: "The id of this save: shop/20261121T190000Z-demo."
  image-ids:
    description: The image of each machine, as a JSON list.
  expires-at:
    description: "When a sweep may delete it, in UTC: 2026-11-28T19:00:00Z."
runs:
  using: node24
  main: ../../dist/save/index.js
  post: ../../dist/save/post.js
  post-if: always()
