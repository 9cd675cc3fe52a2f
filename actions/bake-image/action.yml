# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Bake an image with RKE2
description: Creates a machine image (AMI) with RKE2 and its container images, so that new clusters start faster.
author: rke2-action
branding:
  icon: package
  color: blue
inputs:
  rke2-version:
    description: "RKE2 version: `stable`, `latest`, a minor version (v1.35), or an exact one (v1.35.4+rke2r1). v1.35.4 means v1.35.4+rke2r1. A running cluster is upgraded if it has another minor or exact version, and never for a channel or a new patch. Default: the version of the existing cluster, otherwise the latest patch of v1.37."
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  volume-size:
    description: "Size of the image’s root volume in GiB. Clusters with a smaller `volume-size` don’t use the image. Default: 20."
    required: false
  image:
    description: "Operating system: `ubuntu-24.04`, `ubuntu-22.04`, `amazon-linux-2023`, or the id of an AMI with the SSM agent. Default: ubuntu-24.04."
    required: false
  on-busy:
    description: Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.
    required: false
    default: fail
  timeout:
    description: Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run.
    required: false
    default: 20m
  vpc-id:
    description: "VPC to use. Default: the VPC of `subnet-ids`, or the region’s default VPC."
    required: false
  subnet-ids:
    description: "Subnets to use, one per zone. Default: the VPC’s private or public subnets, whichever reach AWS from more zones."
    required: false
  node-proxy:
    description: URL of the proxy through which nodes reach the internet, optionally followed by host names to reach without it. The cluster’s own addresses are added for you.
    required: false
  node-ca:
    description: CA certificates that nodes trust, such as that of a proxy that inspects TLS. PEM text or a file, at most 6 KiB.
    required: false
  security-group-ids:
    description: Up to four extra security groups for all machines.
    required: false
  create-vpc:
    description: "Create a VPC with public subnets in at least three zones. It is deleted with the cluster. Default: false."
    required: false
  vpc-cidr:
    description: "CIDR range for `create-vpc`. Default: 10.40.0.0/16."
    required: false
  create-endpoints:
    description: "Create the VPC endpoints that subnets without internet access need. They are deleted with the cluster. Default: false."
    required: false
  tags:
    description: Up to 35 tags for all resources, as key=value.
    required: false
  instance-profile:
    description: "Existing instance profile for all nodes. Default: new profiles for servers and agents."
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
  channel-url:
    description: "URL of RKE2’s release channels. Default: https://update.rke2.io/v1-release/channels."
    required: false
  artifact-url:
    description: "Base URL from which nodes download RKE2, as <version>/<file>. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  instance-type:
    description: Instance types for the temporary machine, in order of preference. They determine the image’s architecture.
    required: false
    default: t3.large
  image-ttl:
    description: Lifetime of the image, at least 1d. Once the image is expired and unused, a sweep deletes it and its snapshots.
    required: false
    default: 30d
  import:
    description: Import RKE2’s container images into containerd while baking, so that new machines don’t have to.
    required: false
    default: "false"
outputs:
  image-id:
    description: The image’s id, such as ami-0123456789abcdef0.
  rke2-version:
    description: The image’s exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: The image’s expiry in UTC, such as 2026-11-21T19:00:00Z.
runs:
  using: node24
  main: ../../dist/bake-image/index.js
  post: ../../dist/bake-image/post.js
  post-if: always()
