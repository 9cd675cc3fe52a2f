# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Invite your own machines to an RKE2 cluster
description: Prints the commands that register your own servers, agents and load balancers with AWS Systems Manager, so that a cluster can be created on them.
author: rke2-action
branding:
  icon: user-plus
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster, and the tag on all its resources. In a GitHub job, the root action and provision-nodes create a temporary cluster without it, and later steps use that one.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  config:
    description: Settings as YAML or a file path, with input names as keys. An input that you set overrides the file.
    required: false
  topology:
    description: "Preset for machines, balancer, mesh and network. cloud: EC2 behind a network load balancer. datacenter: your own machines behind nginx and keepalived. edge: your own machines at several sites, connected by Tailscale. Default: cloud."
    required: false
  machines:
    description: "ec2 launches instances. own uses your machines, which join with invite-machines. Default: ec2 with topology: cloud, otherwise own."
    required: false
  mesh:
    description: "How your own machines connect. none: directly. tailscale: only through your tailnet. Default: tailscale with topology: edge, otherwise none."
    required: false
  tailscale-key:
    description: Name of the SSM parameter with a reusable, tagged Tailscale auth key (see docs/own-machines.md). Only the machines read it. Not needed for machines already in your tailnet.
    required: false
  servers:
    description: "Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, or 1 with topology: edge."
    required: false
  agents:
    description: "Number of agents (workers), 0 to 1000. More than 256 nodes need a larger cluster-cidr. Default: 3, or 2 with topology: edge."
    required: false
  ttl:
    description: "Lifetime of the cluster, counted from the last run that sets it. At expiry the machines shut down, and sweep deletes the cluster. Default: 4h."
    required: false
  hold-on-failure:
    description: If the step fails, keep the cluster at least this long for debugging, and print how to open a shell. With teardown, later steps count too. A cancelled job keeps nothing.
    required: false
  on-busy:
    description: "If another run is using the cluster: fail, or wait up to timeout. Default: fail."
    required: false
  timeout:
    description: "Timeout for each wait. A phase may have several. Default: 20m."
    required: false
  tags:
    description: Tags for all resources, as key=value.
    required: false
  permissions-boundary:
    description: Permissions boundary for the nodes’ IAM roles.
    required: false
  iam-path:
    description: "IAM path for the nodes’ roles and instance profiles. See policies/README.md to adapt the policies. Default: /rke2-action/."
    required: false
  kms-key:
    description: "ARN of the KMS key for the cluster’s tokens, kubeconfig and settings. Default: the key from `rke2-action setup`, otherwise aws/ssm, which the whole account can use."
    required: false
outputs:
  cluster:
    description: "JSON without secrets: name, region, endpoint (the API), host (the load balancer), servers and agents (names and private addresses). With expose, exposed has each port’s host:port. With cloud: local, endpoint, host and exposed are on this runner’s loopback."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: The cluster’s expiry in UTC, such as 2026-11-21T19:00:00Z. Year 9999 if protected.
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/invite-machines/index.js
  post: ../../dist/invite-machines/post.js
  post-if: always()
