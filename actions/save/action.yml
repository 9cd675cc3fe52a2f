# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Save an RKE2 cluster
description: Stops a cluster and saves it with its applications and data, so that copies of it can be started.
author: rke2-action
branding:
  icon: save
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster, and the tag on all its resources. In a GitHub job, the root action and provision-nodes create a temporary cluster without it, and later steps use that one.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  on-busy:
    description: "If another run is using the cluster: fail, or wait up to timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each wait. A phase may have several.
    required: false
    default: 20m
  as:
    description: Name of the saved cluster, for use with from. A completed save replaces any earlier save of that name.
    required: true
  then:
    description: Whether to start or delete the cluster after saving it. If the save fails, the cluster is always started again.
    required: false
    default: start
  ttl:
    description: "Lifetime of the saved cluster. After expiry, sweep deletes it. The original cluster keeps its own ttl. If you leave it out, and the save that it replaces had a longer ttl, that ttl applies. Default: 7d."
    required: false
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
