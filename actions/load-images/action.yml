# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Load images into an RKE2 cluster
description: Loads container images from Docker, Podman or archives into every node, without a registry. Nodes that join later get them too.
author: rke2-action
branding:
  icon: upload
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster, and the tag on all its resources. In a GitHub job, the root action and provision-nodes create a temporary cluster without it, and later steps use that one.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  images:
    description: "Container images to load into every node: names in Docker or Podman (shop:pr), or archives (app.tar)."
    required: true
  images-bucket:
    description: "Your own bucket for transferring images: s3://BUCKET/FOLDER. Default: a bucket that is deleted with the cluster."
    required: false
  on-busy:
    description: "If another run is using the cluster: fail, or wait up to timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each wait. A phase may have several.
    required: false
    default: 20m
outputs: {}
runs:
  using: node24
  main: ../../dist/load-images/index.js
  post: ../../dist/load-images/post.js
  post-if: always()
