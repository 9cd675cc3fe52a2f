# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: List RKE2 clusters
description: Lists the region’s clusters and saved clusters, with size, version, age, expiry and cost, or the backups in S3. Changes nothing.
author: rke2-action
branding:
  icon: list
  color: blue
inputs:
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  backups:
    description: List the backups in s3://BUCKET/FOLDER and its direct subfolders, instead of the clusters.
    required: false
outputs:
  clusters:
    description: "The clusters as a JSON list: name, region, topology, servers, agents, notRunning (nodes that are down), missing (machines that it lacks), pending (settings that it lacks), rke2Version (the newest), rke2Versions (several during an unfinished upgrade), createdAt, expiresAt, protected, usd (cost so far), run and repository (which created it). Unknown values are null."
  volumes:
    description: "Volumes that have outlived their clusters, as a JSON list: cluster, id, name, usdPerMonth, and the command that deletes each."
  saved:
    description: "The saved clusters as a JSON list: id, name, cluster (the original), servers, agents, status (ready, expired, replaced, incomplete), rke2Version, savedAt, expiresAt, gib and usdPerMonth."
  backups:
    description: "With the input `backups`, a JSON list: url (for `restore-from`), takenAt and bytes. Sorted by folder, oldest first."
runs:
  using: node24
  main: ../../dist/list/index.js
