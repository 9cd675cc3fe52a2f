# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Report a commit status
description: Sets a commit status, pending at the start of a run and final at its end. With a read-only token, it writes a notice instead.
author: rke2-action
branding:
  icon: check-circle
  color: blue
inputs:
  state:
    description: "The status: `pending`, `success`, `failure` or `error`. Also takes a verdict (`pass`, `fail`) or a job’s result. Anything else, such as `cancelled` or an empty value, becomes `error`."
    required: false
    default: ""
  context:
    description: Name of the status. Use the same name at the start and the end.
    required: false
    default: rke2-action/ha
  description:
    description: One line, truncated to 140 characters.
    required: false
    default: ""
  target-url:
    description: "Where the status links to, such as the output `report-url` of the reusable workflows. Default: the run."
    required: false
    default: ""
  sha:
    description: "The commit that gets the status. Default: the head of the pull request, or else the run’s commit."
    required: false
    default: ${{ github.event.pull_request.head.sha || github.sha }}
  token:
    description: "A token that may write commit statuses. The job’s token needs the permission `statuses: write`."
    required: false
    default: ${{ github.token }}
outputs:
  reported:
    description: true if the status was set, false if the token is read-only.
runs:
  using: node24
  main: ../../dist/report-status/index.js
