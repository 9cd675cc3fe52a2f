# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Load images into an RKE2 cluster
description: Loads container images from Docker, Podman or archives into every node, without a registry.
author: rke2-action
branding:
  icon: upload
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  images:
    description: "Container images to load into every node: names in Docker or Podman (shop:pr), or archives (app.tar)."
    required: true
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  images-bucket:
    description: "Your own bucket for transferring images: s3://BUCKET/FOLDER. Default: one that is deleted with the cluster."
    required: false
  on-busy:
    description: Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.
    required: false
    default: fail
  timeout:
    description: Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run.
    required: false
    default: 20m
outputs: {}
runs:
  using: node24
  main: ../../dist/load-images/index.js
  post: ../../dist/load-images/post.js
  post-if: always()
