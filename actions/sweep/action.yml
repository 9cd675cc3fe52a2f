# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Sweep expired RKE2 clusters
description: Deletes every cluster and saved cluster of the region whose ttl is over, and old images. Run it on a schedule.
author: rke2-action
branding:
  icon: wind
  color: blue
inputs:
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  timeout:
    description: Timeout of the deletion of each cluster.
    required: false
    default: 20m
  delete-saved:
    description: Names of saved clusters to delete now, whatever their ttl. Their copies run on.
    required: false
    default: ""
  dry-run:
    description: Only report what would be deleted.
    required: false
    default: "false"
outputs:
  swept:
    description: Names of the clusters that were (or, in a dry run, would be) deleted, as a JSON list.
  kept:
    description: Names of the clusters that stay, as a JSON list.
  images:
    description: "Every image of bake-image and every saved cluster that was found, as a JSON list: id, content, decision (keep, remove), why, removed, gib (of its snapshots) and usd (their cost so far)."
  report:
    description: "Every cluster that was found, as a JSON list: name, decision (keep, mark, remove), why, removed, expiresAt, run, repository, resources, usd (its cost so far) and found (its resources by kind). fate and stood are the same as decision and found."
runs:
  using: node24
  main: ../../dist/sweep/index.js
