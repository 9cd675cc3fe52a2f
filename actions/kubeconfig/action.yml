# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Connect to an RKE2 cluster
description: "Connects the next steps of a job to an existing cluster, by its name alone: kubectl and helm work, and the API needs no public address."
author: rke2-action
branding:
  icon: terminal
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  api-access:
    description: "How the next steps reach the API: `session` uses a port session of Systems Manager; `balancer` uses the load balancer’s address, for machines that may reach it."
    required: false
    default: session
outputs:
  kubeconfig-path:
    description: "Path of the administrator’s kubeconfig, readable in this job only: with the load balancer’s address if this machine can reach it, otherwise the same file as KUBECONFIG."
runs:
  using: node24
  main: ../../dist/kubeconfig/index.js
  post: ../../dist/kubeconfig/post.js
  post-if: always()
