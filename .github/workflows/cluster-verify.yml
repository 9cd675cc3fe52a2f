# Reusable: checks that an existing cluster is highly available, and runs the drills that the caller selects.
name: cluster-verify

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
      config:
        description: The settings that the cluster was created with, as YAML or as the path of a file in the calling repository.
        type: string
        default: ''
      checks:
        description: Checks to run, either all or a list of names. !name excludes a check.
        type: string
        default: all
      profile:
        description: Which checks all includes (quick, local, standard or full). full also runs every drill that the number of servers allows, except lose-quorum.
        type: string
        default: standard
      conformance:
        description: Which conformance tests to run (smoke or quick). The default is smoke, if the profile includes conformance.
        type: string
        default: ''
      connectivity-test:
        description: Also run Cilium's connectivity test (smoke, offline or full).
        type: string
        default: ''
      skip-checks:
        description: Checks to skip for a while, one per line, each with its last day and a reason.
        type: string
        default: ''
      known-failures:
        description: Failures to report as warnings, as YAML or as the path of a file in the calling repository.
        type: string
        default: ''
      settle-time:
        description: How long to retry a failed check.
        type: string
        default: 60s
      drills:
        description: Failures to cause and measure once the checks have passed, either none or names such as lose-leader.
        type: string
        default: none
      victim:
        description: The node that drills power off, such as server-2, or a pod on it, such as shop/db-0. By default each drill chooses.
        type: string
        default: ''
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
        description: How long writes to the API may fail. The default is 20s.
        type: string
        default: ''
      max-write-latency:
        description: Limit for the p99 latency of writes to the API, such as 500ms.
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
      verdict:
        description: The verdict on high availability, pass or fail.
        value: ${{ jobs.verify.outputs.verdict }}
      skipped-gates:
        description: Those of quorum, conformance and connectivity that were not tested, or only in part. Empty if all three ran.
        value: ${{ jobs.verify.outputs.skipped-gates }}
      caveats:
        description: What limits the verdict, such as checks that were left out and warnings, for a commit status.
        value: ${{ jobs.verify.outputs.caveats }}
      report-url:
        description: Where GitHub shows the report, to people who may read this repository.
        value: ${{ jobs.verify.outputs.report-url }}

permissions: {}

# The group of cluster-up and cluster-down: a drill must not meet a teardown.
concurrency:
  group: rke2-action-${{ inputs.cluster-name }}
  cancel-in-progress: false
  queue: max # a cleanup that waits is not pushed out by the next run

jobs:
  verify:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-latest' }}
    environment: ${{ inputs.environment }}
    timeout-minutes: 60 # as the role's session
    permissions:
      contents: read
      id-token: write
    outputs:
      verdict: ${{ steps.verify.outputs.verdict }}
      skipped-gates: ${{ steps.verify.outputs.skipped-gates }}
      caveats: ${{ steps.verify.outputs.caveats }}
      report-url: ${{ steps.page.outputs.artifact-url }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      - id: verify
        timeout-minutes: 55 # unlike the job's timeout, this one is a failure, which is diagnosed
        uses: $/actions/verify-ha
        with:
          cluster-name: ${{ inputs.cluster-name }}
          cluster-owner: ${{ inputs.cluster-owner }}
          aws-region: ${{ inputs.aws-region }}
          config: ${{ inputs.config }}
          checks: ${{ inputs.checks }}
          profile: ${{ inputs.profile }}
          skip-checks: ${{ inputs.skip-checks }}
          known-failures: ${{ inputs.known-failures }}
          conformance: ${{ inputs.conformance }}
          connectivity-test: ${{ inputs.connectivity-test }}
          settle-time: ${{ inputs.settle-time }}
          drills: ${{ inputs.drills }}
          victim: ${{ inputs.victim }}
          probe: ${{ inputs.probe }}
          longest-probe-gap: ${{ inputs.longest-probe-gap }}
          max-failed-probes: ${{ inputs.max-failed-probes }}
          max-probe-latency: ${{ inputs.max-probe-latency }}
          longest-write-gap: ${{ inputs.longest-write-gap }}
          max-write-latency: ${{ inputs.max-write-latency }}
          html-path: ${{ runner.temp }}/ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}.html
      - if: failure() && steps.verify.outcome == 'failure'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - if: always() && steps.verify.outputs.report-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}
          path: |
            ${{ steps.verify.outputs.report-path }}
            ${{ runner.temp }}/conformance
            ${{ runner.temp }}/connectivity-test
      - if: always() && steps.verify.outputs.requests-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: requests-${{ inputs.cluster-name }}-${{ job.check_run_id }}
          path: ${{ steps.verify.outputs.requests-path }}
      - id: page
        if: always() && steps.verify.outputs.html-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          archive: false # GitHub shows it in the browser, by the name of the file
          path: ${{ steps.verify.outputs.html-path }}
