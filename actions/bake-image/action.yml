# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Bake an image with RKE2
description: Creates a machine image (AMI) with RKE2 and its container images, from which new clusters start sooner.
author: rke2-action
branding:
  icon: package
  color: blue
inputs:
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  volume-size:
    description: "Size of the image’s root volume in GiB. Machines with a smaller volume-size can’t start from it. Default: 20."
    required: false
  image:
    description: "Operating system of the image: ubuntu-24.04, ubuntu-22.04, amazon-linux-2023, or the id (ami-…) of an image with the SSM agent. Default: ubuntu-24.04."
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
  vpc-id:
    description: "VPC to use. Default: the VPC of subnet-ids, or the default VPC of the region."
    required: false
  subnet-ids:
    description: "Subnets to use: one per zone, all in the same VPC. Default: one in each zone of the VPC, all public, or all private with a way to AWS."
    required: false
  security-group-ids:
    description: "More security groups for all machines, besides the cluster’s own: for example one that a database accepts."
    required: false
  create-vpc:
    description: "Create a VPC for the cluster, with public subnets in three zones (more with min-zones). It is deleted with the cluster. Default: false."
    required: false
  vpc-cidr:
    description: "CIDR range of the VPC that create-vpc creates. Default: 10.40.0.0/16."
    required: false
  create-endpoints:
    description: "Create the VPC endpoints that the SSM agent needs, for private subnets without internet access. They are deleted with the cluster. Default: false."
    required: false
  tags:
    description: Your own tags for all created resources, key=value.
    required: false
  instance-profile:
    description: "Your own instance profile, which servers and agents then share. Default: one is created for the servers, and one with fewer rights for the agents."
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
  rke2-version:
    description: "RKE2 version: stable, latest, a minor version such as v1.35, or an exact one such as v1.35.4+rke2r1."
    required: false
    default: stable
  channel-url:
    description: "URL of the RKE2 release channels, for stable, latest and minor versions. Default: https://update.rke2.io/v1-release/channels."
    required: false
  artifact-url:
    description: "Where nodes download RKE2 from, as <version>/<file>. Use your own mirror for air-gapped clusters. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  instance-type:
    description: Instance type of the temporary machine, or several in order of preference. The image has its architecture.
    required: false
    default: t3.large
  image-ttl:
    description: How long new machines may start from the image. After it, sweep deletes the image and its snapshots.
    required: false
    default: 30d
  import:
    description: Import the container images into containerd while baking. New machines then start RKE2 without importing them, which takes them a core for half a minute.
    required: false
    default: "false"
outputs:
  image-id:
    description: "The id of the image: ami-0123456789abcdef0."
  rke2-version:
    description: The exact RKE2 version in it, such as v1.35.4+rke2r1.
  expires-at:
    description: "When a sweep may delete the image, in UTC: 2026-11-21T19:00:00Z."
runs:
  using: node24
  main: ../../dist/bake-image/index.js
  post: ../../dist/bake-image/post.js
  post-if: always()
