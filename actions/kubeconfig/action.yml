# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Connect to an RKE2 cluster
description: Connects later steps to an existing cluster by name, so that kubectl and helm work without a public API.
author: rke2-action
branding:
  icon: terminal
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
  api-access:
    description: "How kubectl reaches the API. `session`: through a Systems Manager tunnel. `balancer`: through the load balancer, if this machine may reach it."
    required: false
    default: session
outputs:
  kubeconfig-path:
    description: Path of the admin kubeconfig, readable in this job only. It has the load balancer’s address if this machine can reach it. Otherwise it is the same file as KUBECONFIG.
runs:
  using: node24
  main: ../../dist/kubeconfig/index.js
  post: ../../dist/kubeconfig/post.js
  post-if: always()
