# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Invite your own machines to an RKE2 cluster
description: Prints the commands that register your own servers, agents and load balancers with AWS Systems Manager, so that a cluster can be created on them.
author: rke2-action
branding:
  icon: user-plus
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  config:
    description: Settings as YAML or a file path, with input names as keys. Inputs override these settings.
    required: false
  servers:
    description: "Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, or 1 with `topology: edge`."
    required: false
  agents:
    description: "Number of agents (workers), 0 to 1000. Default: 3, or 2 with `topology: edge`."
    required: false
  ttl:
    description: "Lifetime of the cluster from now, which a new named cluster on EC2 needs unless you set `protect`. When it ends, EC2 machines shut down, and a sweep deletes the cluster and its data, also from your own machines. A cluster gets 4h if it has no name, a name that starts with `pr-`, `teardown: always` or `isolate`. Your own machines never expire without `ttl`, or with `none`. A running cluster keeps a later expiry, unless you set `confirm`."
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  topology:
    description: "Preset for `machines`, `balancer`, `mesh` and `network`. `cloud`: EC2 behind a network load balancer. `datacenter`: your own machines behind nginx. `edge`: your own machines, connected by Tailscale. Default: cloud."
    required: false
  machines:
    description: "`ec2` launches instances. `own` uses machines that you register with invite-machines. Default: `ec2` with `topology: cloud`, otherwise `own`."
    required: false
  mesh:
    description: "How your own machines connect: directly (`none`) or through `tailscale`. Default: `none`, or `tailscale` with `topology: edge`."
    required: false
  tailscale-key:
    description: Name of the SSM parameter with a reusable, tagged Tailscale auth key. Not needed for machines already in your tailnet. See docs/own-machines.md.
    required: false
  hold-on-failure:
    description: If the step fails, keep the cluster at least this long for debugging. With `teardown`, this also applies if a later step fails. It doesn’t apply to a cancelled job.
    required: false
  on-busy:
    description: "Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster. Default: fail."
    required: false
  timeout:
    description: "Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run. Default: 20m."
    required: false
  node-proxy:
    description: URL of the proxy through which nodes reach the internet, optionally followed by host names to reach without it. The cluster’s own addresses are added for you.
    required: false
  node-ca:
    description: CA certificates that nodes trust, such as that of a proxy that inspects TLS. PEM text or a file, at most 6 KiB.
    required: false
  tags:
    description: Up to 35 tags for all resources, as key=value.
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
    description: JSON with `name`, `region`, `endpoint` (the API), `host` (the load balancer), `servers` and `agents` (names and private addresses), and `exposed` (host:port for each port in `expose`). It has no secrets.
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: When the cluster expires, such as 2026-11-21T19:00:00Z. The year is 9999 if it never expires.
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/invite-machines/index.js
  post: ../../dist/invite-machines/post.js
  post-if: always()
