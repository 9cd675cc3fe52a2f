# Reusable: brings a cluster to another version of RKE2, and runs a command of the caller's meanwhile.
name: cluster-upgrade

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
        description: AWS region of the cluster.
        type: string
        required: true
      rke2-version:
        description: The version to upgrade to, stable, latest, a minor such as v1.36, or an exact one. By default the newest that runs on a server, which finishes an upgrade.
        type: string
        default: ''
      run:
        description: A command for bash that runs while the nodes are upgraded, in a checkout of the calling repository, such as npm test. It runs with -e -o pipefail.
        type: string
        default: ''
      restart:
        description: Restart RKE2 on every node, even if there is nothing to upgrade.
        type: boolean
        default: false
      drain-timeout:
        description: How long the pods of an agent may need to leave it. 10m by default.
        type: string
        default: ''
      dry-run:
        description: Only show the steps.
        type: boolean
        default: false
      probe:
        description: URL of your application, which is requested all the time meanwhile, such as http://shop.default/health.
        type: string
        default: ''
      longest-probe-gap:
        description: The longest time that probe may go without an answer. 20s by default.
        type: string
        default: ''
      max-failed-probes:
        description: How many requests to probe may fail. Any number by default.
        type: string
        default: ''
      max-probe-latency:
        description: Limit for the slowest 1 % of the answers to probe, such as 500ms. None by default.
        type: string
        default: ''
      longest-write-gap:
        description: The longest time that writes to the API may fail. 20s by default, 120s with a single server.
        type: string
        default: ''
      max-failed-writes:
        description: The share of writes that may fail, such as 0.5%. By default 1%, but at least 100 writes.
        type: string
        default: ''
      longest-server-outage:
        description: The longest time that the API or etcd of one server may not answer. 120s by default.
        type: string
        default: ''
      max-write-latency:
        description: Limit for the slowest 1 % of the writes, such as 500ms. None by default.
        type: string
        default: ''
      environment:
        description: GitHub environment that the role trusts. None by default.
        type: string
        default: ''
      runs-on:
        description: Label of a Linux runner, or several as a JSON list, such as ["self-hosted", "linux"].
        type: string
        default: ubuntu-latest
    outputs:
      rke2-version:
        description: The exact version that the cluster has now.
        value: ${{ jobs.upgrade.outputs.rke2-version }}

permissions: {}

# The group of cluster-up and cluster-down: nobody may change the cluster meanwhile.
concurrency:
  group: rke2-action-${{ inputs.cluster-name }}
  cancel-in-progress: false
  queue: max # a cleanup that waits is not pushed out by the next run

jobs:
  upgrade:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-latest' }}
    environment: ${{ inputs.environment }}
    timeout-minutes: 360 # the action renews its credentials; the next run continues
    permissions:
      contents: read
      id-token: write
    outputs:
      rke2-version: ${{ steps.upgrade.outputs.rke2-version }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      - id: upgrade
        uses: $/actions/upgrade
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
          rke2-version: ${{ inputs.rke2-version }}
          run: ${{ inputs.run }}
          restart: ${{ inputs.restart }}
          drain-timeout: ${{ inputs.drain-timeout }}
          dry-run: ${{ inputs.dry-run }}
          probe: ${{ inputs.probe }}
          longest-probe-gap: ${{ inputs.longest-probe-gap }}
          max-failed-probes: ${{ inputs.max-failed-probes }}
          max-probe-latency: ${{ inputs.max-probe-latency }}
          longest-write-gap: ${{ inputs.longest-write-gap }}
          max-failed-writes: ${{ inputs.max-failed-writes }}
          longest-server-outage: ${{ inputs.longest-server-outage }}
          max-write-latency: ${{ inputs.max-write-latency }}
      - if: failure() && steps.upgrade.outcome == 'failure' # those of the job may have expired by now
        uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
          unset-current-credentials: true
      - if: failure() && steps.upgrade.outcome == 'failure'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - if: always() && steps.upgrade.outputs.report-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: upgrade-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}
          path: |
            ${{ steps.upgrade.outputs.report-path }}
            ${{ steps.upgrade.outputs.html-path }}
            ${{ steps.upgrade.outputs.requests-path }}
