# Reusable: a cluster in your AWS account, verified. Call it from a workflow of your own; workflows/ has some to copy.
# `$/` is this repository at the commit that is running, whoever called it.
name: cluster-up

on:
  workflow_call:
    inputs:
      cluster-name:
        description: Name of the cluster.
        type: string
        required: true
      role-to-assume:
        description: ARN of the IAM role that this job takes through OpenID Connect.
        type: string
        required: true
      aws-region:
        description: AWS region, such as eu-west-1.
        type: string
        required: true
      servers:
        description: Number of servers, 1, 3, 5 or 7. With -1, as many as the cluster has, and 3 for a new one.
        type: number
        default: -1 # a number can't be empty, and 0 agents are a choice
      agents:
        description: Number of agents, 0 to 1000. With -1, as many as the cluster has, and 3 for a new one.
        type: number
        default: -1
      rke2-version:
        description: stable, latest, a minor such as v1.35, or exact such as v1.35.4+rke2r1. By default what config says, or stable.
        type: string
        default: ''
      ttl:
        description: Lifetime of the cluster. Then its machines stop by themselves, and a sweep deletes it. Default 4h for a new one.
        type: string
        default: ''
      config:
        description: More settings as YAML, inline or the path of a file in the calling repository.
        type: string
        default: ''
      drills:
        description: Failure drills to run after verification, none or names such as lose-leader.
        type: string
        default: none
      teardown:
        description: When to delete the cluster, on-failure (the default), always or never. on-failure keeps a cluster that worked before.
        type: string
        default: ''
      environment:
        description: GitHub environment that the role trusts. Its reviewers approve the cleanup too. None by default.
        type: string
        default: ''
      runs-on:
        description: Label of a Linux runner, or several as a JSON list, such as ["self-hosted", "linux"].
        type: string
        default: ubuntu-latest
    secrets:
      registries:
        description: RKE2's registries.yaml with its passwords, on one line. It replaces registries in config, which GitHub prints in the log.
        required: false
    outputs:
      cluster:
        description: Name, region and endpoint of the cluster as JSON. Never a secret.
        value: ${{ jobs.up.outputs.cluster }}
      verdict:
        description: The verdict on high availability, pass or fail.
        value: ${{ jobs.up.outputs.verdict }}
      report-url:
        description: Where GitHub shows the report, to people who may read this repository.
        value: ${{ jobs.up.outputs.report-url }}
      rke2-version:
        description: The exact version of RKE2 that runs.
        value: ${{ jobs.up.outputs.rke2-version }}
      expires-at:
        description: When the scheduled teardown may delete the cluster.
        value: ${{ jobs.up.outputs.expires-at }}

permissions: {}

# One at a time for a cluster, its cleanup included. A run that is cancelled half-way is how machines leak.
concurrency:
  group: rke2-action-${{ inputs.cluster-name }}
  cancel-in-progress: false
  queue: max # a cleanup that waits is not pushed out by the next run

jobs:
  up:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-latest' }}
    environment: ${{ inputs.environment }}
    timeout-minutes: 55 # the role's session ends after 60
    permissions:
      contents: read
      id-token: write
    outputs:
      cluster: ${{ steps.cluster.outputs.cluster }}
      verdict: ${{ steps.cluster.outputs.verdict }}
      report-url: ${{ steps.page.outputs.artifact-url }}
      rke2-version: ${{ steps.cluster.outputs.rke2-version }}
      expires-at: ${{ steps.cluster.outputs.expires-at }}
    steps:
      - name: Check the teardown input
        env:
          TEARDOWN: ${{ inputs.teardown }}
        run: |
          case "$TEARDOWN" in
            '' | on-failure | always | never) ;;
            *) echo "::error::teardown: write on-failure, always or never, not \"$TEARDOWN\""; exit 1 ;;
          esac
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      - id: cluster
        uses: $/actions/cluster
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
          # A space is an empty input: what the caller does not set stays as the cluster has it.
          servers: ${{ inputs.servers < 0 && ' ' || inputs.servers }}
          agents: ${{ inputs.agents < 0 && ' ' || inputs.agents }}
          rke2-version: ${{ inputs.rke2-version }}
          ttl: ${{ inputs.ttl }}
          config: ${{ inputs.config }}
          registries: ${{ secrets.registries }}
          drills: ${{ inputs.drills }}
          teardown: ${{ inputs.teardown && 'never' || '' }} # the caller's choice overrides config, and the next job carries it out
          html-path: ${{ runner.temp }}/ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}.html
      - if: failure() && steps.cluster.outcome == 'failure'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - if: always() && steps.cluster.outputs.report-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}
          path: ${{ steps.cluster.outputs.report-path }}
      - id: page
        if: always() && steps.cluster.outputs.html-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          archive: false # GitHub shows it in the browser, by the name of the file
          path: ${{ steps.cluster.outputs.html-path }}

  # A job of its own: it starts with fresh credentials, and runs when `up` was cancelled or timed out. It finds the
  # cluster by its tags and needs no output of `up`.
  teardown:
    needs: up
    if: always() && (inputs.teardown == 'always' || (contains(fromJSON('["", "on-failure"]'), inputs.teardown) && needs.up.result != 'success'))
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
          aws-region: ${{ inputs.aws-region }}
          only-own: true # `up` may have failed before it began, and another run's cluster have that name
          keep-existing: ${{ inputs.teardown != 'always' }} # somebody may use a cluster that worked before
          on-busy: wait # a killed job of this run holds the cluster for up to 5 minutes
