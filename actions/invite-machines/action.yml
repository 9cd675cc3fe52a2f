# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Invite your own machines to an RKE2 cluster
description: Prints a command for servers, one for agents, and one for the machines of a load balancer. Run on a machine, it registers the machine with AWS Systems Manager, so that a cluster can be created on it.
author: rke2-action
branding:
  icon: user-plus
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  config:
    description: "Settings as YAML: inline, or the path of a file. Keys are the names of the inputs. An input that differs from its default overrides the file."
    required: false
  topology:
    description: "Where the cluster is. cloud: on EC2 instances behind a network load balancer. datacenter: on your own machines, behind two machines with nginx and keepalived. edge: on your own machines in different places, connected by Tailscale. It selects machines, balancer, mesh and network, which you can also set by themselves. Default: cloud."
    required: false
  machines:
    description: "ec2: the action creates EC2 instances. own: your own machines, which join with the command of the action invite-machines. Default: ec2 with topology: cloud, otherwise own."
    required: false
  mesh:
    description: "none: your machines reach one another by their own addresses. tailscale: they join your tailnet first, and the cluster uses only its addresses. Default: tailscale with topology: edge, otherwise none."
    required: false
  tailscale-key:
    description: "With mesh: tailscale, the name of a parameter in Parameter Store with an auth key, which must be reusable and tagged. docs/own-machines.md says when it should be ephemeral. Only the machines read it. Machines that are in your tailnet already need none."
    required: false
  servers:
    description: "Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, with topology: edge 1."
    required: false
  agents:
    description: "Number of agents (worker nodes), 0 to 1000. More than 256 nodes need a larger cluster-cidr. Default: 3, with topology: edge 2."
    required: false
  ttl:
    description: "Lifetime of the cluster, counted from each run that sets it. After it the machines stop by themselves, and sweep deletes the cluster. Default: 4h."
    required: false
  hold-on-failure:
    description: "If the step fails, keep the cluster for at least this long for debugging, and print how to open a shell on each machine. With teardown this also applies if a later step of the job fails; sweep deletes the cluster afterwards. A cancelled job keeps nothing. Default: the expiry of the cluster does not change."
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
  tags:
    description: Your own tags for all created resources, key=value.
    required: false
  permissions-boundary:
    description: Permissions boundary for the nodes’ IAM roles, if your account requires one.
    required: false
  iam-path:
    description: "IAM path for the nodes’ roles and instance profiles, if your account requires one. policies/README.md describes how to adapt the policies. Default: /rke2-action/."
    required: false
  kms-key:
    description: "ARN of the KMS key that encrypts the cluster’s tokens, kubeconfig and settings in Parameter Store. Default: the key of `rke2-action setup`, or else aws/ssm, which everyone in the account may use."
    required: false
outputs:
  cluster:
    description: "The cluster as JSON: name, region, endpoint (of the API), host (its load balancer), servers and agents, each with name and private address. With expose also exposed, the host:port for each port, which with cloud: local is on this runner. It contains no secret."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: "When the cluster expires and a sweep may delete it, in UTC: 2026-11-21T19:00:00Z. In the year 9999 if it is protected."
runs:
  using: node24
  main: ../../dist/invite-machines/index.js
  post: ../../dist/invite-machines/post.js
  post-if: always()
