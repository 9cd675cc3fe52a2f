# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Back up an RKE2 cluster
description: Saves a snapshot of etcd in S3 with all that a restore needs, and reads it back. Now, and on a schedule.
author: rke2-action
branding:
  icon: archive
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
  backup-to:
    description: "Where backups go: s3://BUCKET/FOLDER. Each cluster gets a folder with its name there. Default: they stay on a server’s disk."
    required: false
  backup-every:
    description: The servers take a backup this often, such as 6h, or 1d for each midnight UTC. 0s ends that. It needs backup-to.
    required: false
  backup-keep:
    description: "How many backups stay in S3. Older ones are deleted after a new one was read back. Default: 14."
    required: false
outputs:
  backup:
    description: URL of the snapshot, for restore-from. Without backup-to, its path on the server.
  objects:
    description: Number of Kubernetes objects in it.
runs:
  using: node24
  main: ../../dist/backup/index.js
  post: ../../dist/backup/post.js
  post-if: always()
