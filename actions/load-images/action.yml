# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Load images into an RKE2 cluster
description: Brings container images from Docker, Podman or archives to every node, without a registry. Nodes that join later get them too.
author: rke2-action
branding:
  icon: upload
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  images:
    description: "Container images to load into every node, separated by commas or new lines: names in Docker or Podman, such as shop:pr, or archives, such as app.tar."
    required: true
  images-bucket:
    description: "A bucket of yours through which images reach the nodes: s3://BUCKET/FOLDER. Default: a bucket that belongs to the cluster and is deleted with it."
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
outputs: {}
runs:
  using: node24
  main: ../../dist/load-images/index.js
  post: ../../dist/load-images/post.js
  post-if: always()
