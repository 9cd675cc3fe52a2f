# Reusable: brings a cluster to another version of RKE2, and runs a command of the caller's meanwhile.
name: cluster-upgrade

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
      rke2-version:
        description: Version to upgrade to (stable, latest, a minor version such as v1.35, or an exact one such as v1.35.4+rke2r1). The default is the newest version on any server, which resumes an interrupted upgrade.
        type: string
        default: ''
      run:
        description: Bash command to run during the upgrade, such as npm test. It runs with -e -o pipefail in a checkout of the calling repository, and gets KUBECONFIG.
        type: string
        default: ''
      restart:
        description: Restart RKE2 on every node, even if there is nothing to upgrade.
        type: boolean
        default: false
      drain-timeout:
        description: How long draining an agent may take. The default is 10m.
        type: string
        default: ''
      checks:
        description: Checks to run, either all or a list of names. !name excludes a check.
        type: string
        default: all
      dry-run:
        description: Only show the plan.
        type: boolean
        default: false
      probe:
        description: URL of your application to request continuously during a drill, upgrade or scale, such as http://shop.default/health.
        type: string
        default: ''
      longest-probe-gap:
        description: How long probe may go unanswered. The default is 20s.
        type: string
        default: ''
      max-failed-probes:
        description: How many requests to probe may fail. By default any number may, but not for more than 120s on end.
        type: string
        default: ''
      max-probe-latency:
        description: Limit for the p99 latency of probe, such as 500ms.
        type: string
        default: ''
      longest-write-gap:
        description: How long writes to the API may fail. The default is 20s, or 120s if the only server restarts.
        type: string
        default: ''
      max-write-latency:
        description: Limit for the p99 latency of writes to the API, such as 500ms.
        type: string
        default: ''
      max-failed-writes:
        description: Share of writes to the API that may fail, such as 0.5%. The default is 1%, but at least 100 writes. With a single server or without a load balancer there is no default limit.
        type: string
        default: ''
      longest-server-outage:
        description: How long the API or etcd of one server may be down. The default is 120s. With a single server, longest-write-gap applies instead.
        type: string
        default: ''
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
    env:
      RKE2_ACTION_RENEW_CREDENTIALS: 'true' # this job has no session policy that a renewal would drop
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
          cluster-owner: ${{ inputs.cluster-owner }}
          aws-region: ${{ inputs.aws-region }}
          rke2-version: ${{ inputs.rke2-version }}
          run: ${{ inputs.run }}
          restart: ${{ inputs.restart }}
          drain-timeout: ${{ inputs.drain-timeout }}
          checks: ${{ inputs.checks }}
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
