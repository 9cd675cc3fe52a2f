# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Sweep expired RKE2 clusters
description: Deletes the region’s expired clusters, saved clusters and images. Run it on a schedule.
author: rke2-action
branding:
  icon: wind
  color: blue
inputs:
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  timeout:
    description: Timeout for deleting each cluster. All are deleted at the same time.
    required: false
    default: 20m
  delete-saved:
    description: Names of saved clusters to delete now, even if they have not expired. Their copies keep running. The sweep then deletes nothing else.
    required: false
    default: ""
  dry-run:
    description: Only show what would be deleted.
    required: false
    default: "false"
outputs:
  swept:
    description: Names of the clusters that were (or, in a dry run, would be) deleted, as a JSON list.
  kept:
    description: Names of the clusters that were kept, as a JSON list.
  doubtful:
    description: "Resources that were kept because their owner is uncertain, as a JSON list: cluster, kind, id, name, why, usdPerMonth (null if unknown) and the command that deletes each. These resources don’t fail the step."
  images:
    description: "Every baked image and saved cluster that was found, as a JSON list: id, content, decision (keep, remove), why, removed, gib (of its snapshots) and usd (their cost so far)."
  report:
    description: "Every cluster that was found, as a JSON list: name, decision (keep, mark, remove), why, removed, expiresAt, run, repository, resources, usd (its cost so far) and found (its resources by kind)."
runs:
  using: node24
  main: ../../dist/sweep/index.js
