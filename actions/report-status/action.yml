# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Report a commit status
description: Sets a commit status, pending at the start of a run and final at its end. With a read-only token, it writes a notice instead.
author: rke2-action
branding:
  icon: check-circle
  color: blue
inputs:
  state:
    description: pending, success, failure or error; or the result of a job (success, failure, cancelled, skipped), where the last two are error, because nothing was proven; or the verdict on a cluster (pass, fail, pending).
    required: true
  context:
    description: Name of the status, the same at the start and at the end.
    required: false
    default: rke2-action/ha
  description:
    description: One line, truncated to 140 characters.
    required: false
    default: ""
  target-url:
    description: Where the status links to, such as the output report-url of our reusable workflows. Defaults to the run.
    required: false
    default: ""
  sha:
    description: The commit. Defaults to the head of the pull request, or else the run’s commit.
    required: false
    default: ${{ github.event.pull_request.head.sha || github.sha }}
  token:
    description: "A token that may write commit statuses. The job’s own needs the permission `statuses: write`."
    required: false
    default: ${{ github.token }}
outputs:
  reported:
    description: true if the status was set, false if the token is read-only.
runs:
  using: node24
  main: ../../dist/report-status/index.js
