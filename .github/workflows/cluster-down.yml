# Reusable: finds a cluster by its tags, deletes it, and proves that nothing is left. It passes if there is no such cluster.
name: cluster-down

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
      keep-existing:
        description: Don't delete a cluster that worked before this run. Set it in a cleanup job.
        type: boolean
        default: false
      only-own:
        description: Don't delete a cluster that another run created, unless this run has taken it over.
        type: boolean
        default: false
      environment:
        description: GitHub environment that the role trusts. Its reviewers must approve each job, including a cleanup.
        type: string
        default: ''
      runs-on:
        description: Label of a Linux runner, or several labels as a JSON list, such as ["self-hosted", "linux"].
        type: string
        default: ubuntu-latest
    # /generated

permissions: {}

# After a cluster-up of the same cluster, never beside it.
concurrency:
  group: rke2-action-${{ inputs.cluster-name }}
  cancel-in-progress: false
  queue: max # a cleanup that waits is not pushed out by the next run

jobs:
  down:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-latest' }}
    environment: ${{ inputs.environment }}
    timeout-minutes: 30
    permissions:
      id-token: write
    steps:
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      - uses: $/actions/teardown
        with:
          cluster-name: ${{ inputs.cluster-name }}
          cluster-owner: ${{ inputs.cluster-owner }}
          aws-region: ${{ inputs.aws-region }}
          only-own: ${{ inputs.only-own }}
          keep-existing: ${{ inputs.keep-existing }}
          on-busy: wait # a killed job holds the cluster for up to 5 minutes
