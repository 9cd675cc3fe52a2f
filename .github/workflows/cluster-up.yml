# Reusable: a cluster in your AWS account, verified. Call it from a workflow of your own; workflows/ has some to copy.
# `$/` is this repository at the commit that is running, whoever called it.
name: cluster-up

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
      servers:
        description: Number of servers (1, 3, 5 or 7). -1 means the value in config or that of the existing cluster, or else 3.
        type: number
        default: -1
      agents:
        description: Number of agents (0 to 1000). -1 means the value in config or that of the existing cluster, or else 3.
        type: number
        default: -1
      ttl:
        description: Lifetime of the cluster from now. At expiry the machines and their disks are deleted. Without a value here or in config, an existing cluster keeps its expiry, and a new one is refused unless config sets protect. With teardown always or a name that starts with pr-, it gets 4h.
        type: string
        default: ''
      confirm:
        description: Repeat the cluster's name to let ttl end a running cluster earlier than it is due to expire.
        type: string
        default: ''
      rke2-version:
        description: Version of RKE2 (stable, latest, a minor version such as v1.35, or an exact one such as v1.35.4+rke2r1). The default is the value in config or that of the existing cluster, or else the latest patch of v1.37.
        type: string
        default: ''
      config:
        description: More settings, as YAML or as the path of a file in the calling repository. The other inputs override them.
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
      run:
        description: Bash command to run after the verification and before the teardown. It runs with -e -o pipefail in a checkout of the calling repository, and gets KUBECONFIG.
        type: string
        default: ''
      teardown:
        description: When this run deletes the cluster (always, never, or on-failure, which keeps a cluster that worked before). The default is on-failure.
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
    secrets:
      registries:
        description: RKE2's registries.yaml with its passwords, on one line. It replaces registries in config, which GitHub prints in the log.
        required: false
      run-env:
        description: Variables for the command in run, one NAME=value a line. Each value is masked in the log, and removed from the diagnosis.
        required: false
    outputs:
      cluster:
        description: Name, region and endpoint of the cluster as JSON. Never a secret.
        value: ${{ jobs.up.outputs.cluster }}
      verdict:
        description: The verdict on high availability, pass or fail.
        value: ${{ jobs.up.outputs.verdict }}
      skipped-gates:
        description: Those of quorum, conformance and connectivity that were not tested, or only in part. Empty if all three ran.
        value: ${{ jobs.up.outputs.skipped-gates }}
      caveats:
        description: What limits the verdict, such as checks that were left out and warnings, for a commit status.
        value: ${{ jobs.up.outputs.caveats }}
      report-url:
        description: Where GitHub shows the report, to people who may read this repository.
        value: ${{ jobs.up.outputs.report-url }}
      rke2-version:
        description: The exact version of RKE2 that runs.
        value: ${{ jobs.up.outputs.rke2-version }}
      expires-at:
        description: When the scheduled teardown may delete the cluster.
        value: ${{ jobs.up.outputs.expires-at }}
      failure:
        description: The step or check that failed, and the cause, in one line. Empty after a success.
        value: ${{ jobs.up.outputs.failure || jobs.teardown.outputs.failure }}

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
    timeout-minutes: 60 # as the role's session; the verification and the command are stopped after 55
    permissions:
      contents: read
      id-token: write
    outputs:
      cluster: ${{ steps.install-cilium.outputs.cluster || steps.provision-nodes.outputs.cluster }}
      verdict: ${{ steps.verify-ha.outputs.verdict }}
      skipped-gates: ${{ steps.verify-ha.outputs.skipped-gates }}
      caveats: ${{ steps.verify-ha.outputs.caveats }}
      report-url: ${{ steps.page.outputs.artifact-url }}
      rke2-version: ${{ steps.install-cilium.outputs.rke2-version || steps.provision-nodes.outputs.rke2-version }}
      expires-at: ${{ steps.install-cilium.outputs.expires-at || steps.provision-nodes.outputs.expires-at }}
      # A step sets `cluster` before it creates anything.
      refused: >-
        ${{ steps.provision-nodes.outcome == 'skipped'
        || steps.provision-nodes.outputs.failure != '' && steps.provision-nodes.outputs.cluster == '' }}
      failure: >-
        ${{ steps.inputs.outputs.failure
        || steps.credentials.outcome == 'failure' && 'the AWS role could not be assumed'
        || steps.provision-nodes.outputs.failure
        || steps.bootstrap-first-server.outputs.failure
        || steps.join-servers.outputs.failure
        || steps.join-agents.outputs.failure
        || steps.install-cilium.outputs.failure
        || steps.verify-ha.outputs.failure
        || steps.kubeconfig.outcome == 'failure' && 'kubeconfig: no connection to the API'
        || steps.run.outcome == 'failure' && format('run{0}: {1}', steps.run.outputs.timed-out && ' timed out' || '',
        steps.diagnose.outputs.cause || 'the cluster passed, but your command failed')
        || '' }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Check the inputs
        id: inputs
        uses: $/actions/check-inputs
        with:
          teardown: ${{ inputs.teardown }}
          ttl: ${{ inputs.ttl }}
          servers: ${{ inputs.servers }}
          config: ${{ inputs.config }}
          checks: ${{ inputs.checks }}
          profile: ${{ inputs.profile }}
          conformance: ${{ inputs.conformance }}
          connectivity-test: ${{ inputs.connectivity-test }}
          skip-checks: ${{ inputs.skip-checks }}
          known-failures: ${{ inputs.known-failures }}
          settle-time: ${{ inputs.settle-time }}
          drills: ${{ inputs.drills }}
          victim: ${{ inputs.victim }}
          run: ${{ inputs.run }}
          run-env: ${{ secrets.run-env }}
      - id: credentials
        uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      # This step gets the settings, and the next five follow it.
      - name: provision-nodes
        id: provision-nodes
        uses: $/actions/provision-nodes
        with:
          cluster-name: ${{ inputs.cluster-name }}
          cluster-owner: ${{ inputs.cluster-owner }}
          aws-region: ${{ inputs.aws-region }}
          # A space is an empty input: what the caller does not set stays as the cluster has it.
          servers: ${{ inputs.servers < 0 && ' ' || inputs.servers }}
          agents: ${{ inputs.agents < 0 && ' ' || inputs.agents }}
          rke2-version: ${{ inputs.rke2-version }}
          ttl: ${{ inputs.ttl || steps.inputs.outputs.ttl }}
          confirm: ${{ inputs.confirm }}
          config: ${{ inputs.config }}
          registries: ${{ secrets.registries }}
          teardown: ${{ inputs.teardown && 'never' || 'config' }} # the caller's choice overrides config, and the next job carries it out
      - name: bootstrap-first-server
        id: bootstrap-first-server
        uses: $/actions/bootstrap-first-server
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - name: join-servers
        id: join-servers
        uses: $/actions/join-servers
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - name: join-agents
        id: join-agents
        uses: $/actions/join-agents
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - name: install-cilium
        id: install-cilium
        uses: $/actions/install-cilium
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - name: verify-ha
        id: verify-ha
        uses: $/actions/verify-ha
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
          checks: ${{ inputs.checks }}
          profile: ${{ inputs.profile }}
          conformance: ${{ inputs.conformance }}
          connectivity-test: ${{ inputs.connectivity-test }}
          skip-checks: ${{ inputs.skip-checks }}
          known-failures: ${{ inputs.known-failures }}
          settle-time: ${{ inputs.settle-time }}
          drills: ${{ inputs.drills }}
          victim: ${{ inputs.victim }}
          html-path: ${{ runner.temp }}/ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}.html
      - id: kubeconfig
        if: inputs.run != '' && steps.install-cilium.outputs.kubeconfig-path == ''
        uses: $/actions/kubeconfig
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - name: Run your command
        id: run
        if: inputs.run != ''
        uses: $/actions/run-command
        with:
          run: ${{ inputs.run }}
          run-env: ${{ secrets.run-env }}
          deadline: ${{ steps.inputs.outputs.deadline }}
      - id: diagnose
        if: failure() && steps.provision-nodes.outcome != 'skipped'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          logs-of: ${{ steps.inputs.outputs.logs-of }}
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - if: always() && steps.verify-ha.outputs.report-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}
          path: |
            ${{ steps.verify-ha.outputs.report-path }}
            ${{ runner.temp }}/conformance
            ${{ runner.temp }}/connectivity-test
      - id: page
        if: always() && steps.verify-ha.outputs.html-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          archive: false # GitHub shows it in the browser, by the name of the file
          path: ${{ steps.verify-ha.outputs.html-path }}

  # A job of its own: it starts with fresh credentials, and runs when `up` was cancelled or timed out. It finds the
  # cluster by its tags and needs no output of `up`. After a refused call it would delete the cluster of an earlier one.
  teardown:
    needs: up
    if: always() && needs.up.outputs.refused != 'true' && (inputs.teardown == 'always' || (contains(fromJSON('["", "on-failure"]'), inputs.teardown) && needs.up.result != 'success'))
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-latest' }}
    environment: ${{ inputs.environment }}
    timeout-minutes: 30
    permissions:
      id-token: write
    outputs:
      failure: ${{ steps.teardown.outputs.failure }}
    steps:
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      - id: teardown
        uses: $/actions/teardown
        with:
          cluster-name: ${{ inputs.cluster-name }}
          cluster-owner: ${{ inputs.cluster-owner }}
          aws-region: ${{ inputs.aws-region }}
          only-own: true # `up` may have failed before it began, and another run's cluster have that name
          keep-existing: ${{ inputs.teardown != 'always' }} # somebody may use a cluster that worked before
          on-busy: wait # a killed job of this run holds the cluster for up to 5 minutes
