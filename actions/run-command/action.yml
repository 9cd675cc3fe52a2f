# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Run the command of a reusable workflow
description: Runs a command on the runner, with secret variables and a time limit.
author: rke2-action
branding:
  icon: terminal
  color: blue
inputs:
  run:
    description: A command for bash, which runs with -e -o pipefail.
    required: true
  run-env:
    description: Secret variables for the command, one NAME=value per line.
    required: false
    default: ""
  deadline:
    description: When the command is stopped, such as 2027-01-02T12:00:00Z.
    required: true
outputs:
  timed-out:
    description: true if the command was stopped at the deadline.
runs:
  using: node24
  main: ../../dist/run-command/index.js
