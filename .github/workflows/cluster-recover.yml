# Reusable: brings back a cluster that has lost most of its servers.
name: cluster-recover

on:
  workflow_call:
    # generated from bin/build/workflow-inputs.ts
    inputs:
      cluster-name:
        description: Name of the cluster.
        type: string
        required: true
      role-to-assume:
        description: ARN of the IAM role that the jobs assume through OpenID Connect.
        type: string
        required: true
      aws-region:
        description: AWS region of the cluster, such as eu-west-1.
        type: string
        required: true
      cluster-owner:
        description: Repository that created the cluster, such as acme/shop, if it is not the calling one.
        type: string
        default: ''
      confirm:
        description: Repeat the cluster's name to give up its lost servers. Without it, the job only shows what would be lost.
        type: string
        default: ''
      checks:
        description: Checks to run, either all or a list of names. !name excludes a check.
        type: string
        default: all
      environment:
        description: GitHub environment that the role trusts. Its reviewers must approve each job, including a cleanup.
        type: string
        default: ''
      runs-on:
        description: Label of a Linux runner, or several labels as a JSON list, such as ["self-hosted", "linux"].
        type: string
        default: ubuntu-latest
    # /generated
    outputs:
      steps:
        description: What was done, or would be, as a JSON list of sentences.
        value: ${{ jobs.recover.outputs.steps }}

permissions: {}

# The group of cluster-up and cluster-down: nobody may change the cluster meanwhile.
concurrency:
  group: rke2-action-${{ inputs.cluster-name }}
  cancel-in-progress: false
  queue: max # a cleanup that waits is not pushed out by the next run

jobs:
  recover:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-latest' }}
    environment: ${{ inputs.environment }}
    timeout-minutes: 55 # the role's session ends after 60; the next run continues
    permissions:
      id-token: write
    outputs:
      steps: ${{ steps.recover.outputs.steps }}
    steps:
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      - id: recover
        uses: $/actions/recover
        with:
          cluster-name: ${{ inputs.cluster-name }}
          cluster-owner: ${{ inputs.cluster-owner }}
          aws-region: ${{ inputs.aws-region }}
          confirm: ${{ inputs.confirm }}
          checks: ${{ inputs.checks }}
          dry-run: ${{ inputs.confirm == '' }}
      - if: failure() && steps.recover.outcome == 'failure'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
