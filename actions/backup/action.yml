# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Back up an RKE2 cluster
description: Backs up etcd to S3 with everything a restore needs, now and on a schedule, and verifies the backup.
author: rke2-action
branding:
  icon: archive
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
  on-busy:
    description: Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.
    required: false
    default: fail
  timeout:
    description: Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run.
    required: false
    default: 20m
  backup-to:
    description: "Where to store backups: s3://BUCKET/FOLDER. Each cluster gets a subfolder. The cluster remembers it, until you set `none`."
    required: false
  backup-every:
    description: "Backup interval, such as 6h, or 1d for midnight UTC. `none` ends scheduled backups. Requires `backup-to`. Default: `1d`, but `backup` starts no schedule unasked."
    required: false
  backup-keep:
    description: "Number of backups to keep in S3. Older ones are deleted once a new backup is verified. Default: 14."
    required: false
  on-server:
    description: "For a cluster without `backup-to`: store the backup on a server’s disk, where it is lost with that machine."
    required: false
    default: "false"
outputs:
  backup:
    description: URL of the snapshot, for `restore-from`. With `on-server`, its path on the server.
  objects:
    description: Number of Kubernetes objects in the snapshot.
runs:
  using: node24
  main: ../../dist/backup/index.js
  post: ../../dist/backup/post.js
  post-if: always()
