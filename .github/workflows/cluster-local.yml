# Reusable: the six actions on the runner, without AWS and without secrets, so forks may run it.
# One job, because the local cloud ends with its job. It is separate from cluster-up, because a caller must grant every permission
# that any job of a called workflow asks for, even a skipped one. Testing a fork should not require `id-token: write`.
name: cluster-local

on:
  workflow_call:
    # generated from bin/build/workflow-inputs.ts
    inputs:
      cloud:
        description: local runs a real RKE2 on the runner, and simulated a simulation that runs no containers. The default is local.
        type: string
        default: ''
      cluster-name:
        description: Name of the cluster.
        type: string
        default: local
      servers:
        description: Number of servers (1, 3, 5 or 7). -1 means the value in config, or else 1 (3 in a simulation).
        type: number
        default: -1
      agents:
        description: Number of agents (0 to 1000). -1 means the value in config, or else 0 (3 in a simulation).
        type: number
        default: -1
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
      speed:
        description: How many times faster than AWS a simulation runs (1 to 100).
        type: number
        default: 20
      runs-on:
        description: Label of a Linux runner, or several labels as a JSON list, such as ["self-hosted", "linux"].
        type: string
        default: ubuntu-24.04
    # /generated
    secrets:
      registries:
        description: RKE2's registries.yaml with its passwords, on one line. It replaces registries in config, which GitHub prints in the log.
        required: false
      run-env:
        description: Variables for the command in run, one NAME=value a line. Each value is masked in the log, and removed from the diagnosis.
        required: false
    outputs:
      verdict:
        description: The verdict on high availability, pass or fail.
        value: ${{ jobs.local.outputs.verdict }}
      skipped-gates:
        description: Those of quorum, conformance and connectivity that were not tested, or only in part. Empty if all three ran.
        value: ${{ jobs.local.outputs.skipped-gates }}
      caveats:
        description: What limits the verdict, such as checks that were left out and warnings, for a commit status.
        value: ${{ jobs.local.outputs.caveats }}
      report-url:
        description: Where GitHub shows the report, to people who may read this repository.
        value: ${{ jobs.local.outputs.report-url }}
      rke2-version:
        description: The exact version of RKE2 that was asked for.
        value: ${{ jobs.local.outputs.rke2-version }}
      failure:
        description: The step or check that failed, and the cause, in one line. Empty after a success.
        value: ${{ jobs.local.outputs.failure }}

permissions: {}

jobs:
  local:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-24.04' }}
    timeout-minutes: 60 # the verification and the command are stopped after 55
    permissions:
      contents: read
    outputs:
      verdict: ${{ steps.verify-ha.outputs.verdict }}
      skipped-gates: ${{ steps.verify-ha.outputs.skipped-gates }}
      caveats: ${{ steps.verify-ha.outputs.caveats }}
      report-url: ${{ steps.page.outputs.artifact-url }}
      rke2-version: ${{ steps.install-cilium.outputs.rke2-version || steps.provision-nodes.outputs.rke2-version }}
      failure: >-
        ${{ steps.inputs.outputs.failure
        || steps.cloud.outcome == 'failure' && 'local-cloud: the simulation did not start'
        || steps.provision-nodes.outputs.failure
        || steps.bootstrap-first-server.outputs.failure
        || steps.join-servers.outputs.failure
        || steps.join-agents.outputs.failure
        || steps.install-cilium.outputs.failure
        || steps.verify-ha.outputs.failure
        || steps.kubeconfig.outcome == 'failure' && 'kubeconfig: no connection to the API'
        || steps.run.outcome == 'failure' && format('run{0}: {1}', steps.run.outputs.timed-out && ' timed out' || '',
        steps.diagnose.outputs.cause || 'the cluster passed, but your command failed')
        || steps.teardown.outputs.failure }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Check the inputs
        id: inputs
        uses: $/actions/check-inputs
        with:
          cloud: ${{ inputs.cloud || 'local' }}
          speed: ${{ inputs.speed }}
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
      - name: Free disk space on the smaller runner of a private repository
        if: inputs.cloud != 'simulated' && github.event.repository.private && runner.environment == 'github-hosted'
        continue-on-error: true
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      # A runner that sets XDG_CACHE_HOME keeps RKE2 there, and needs no cache from GitHub.
      - name: Look for the runner's own cache
        id: own-cache
        run: echo "path=${XDG_CACHE_HOME-}" >>"$GITHUB_OUTPUT"
      # The exact version isn't known yet, so this restores the newest entry. provision-nodes replaces it if it is outdated.
      - name: Restore RKE2 from the cache
        id: cache
        if: inputs.cloud != 'simulated' && steps.own-cache.outputs.path == ''
        continue-on-error: true # without the cache, RKE2 is downloaded
        uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: ${{ runner.temp }}/cache/rke2-action/preinstalled/*.ext4
          key: rke2-action-${{ runner.arch }}-${{ inputs.rke2-version }}-newest
          restore-keys: rke2-action-${{ runner.arch }}-${{ inputs.rke2-version }}-
      - id: cloud
        if: inputs.cloud == 'simulated'
        uses: $/actions/local-cloud
        with:
          speed: ${{ inputs.speed }}
      # This step gets the settings, and the next five follow it.
      - name: provision-nodes
        id: provision-nodes
        uses: $/actions/provision-nodes
        with:
          cloud: ${{ inputs.cloud != 'simulated' && 'local' || '' }}
          cluster-name: ${{ inputs.cluster-name }}
          # A space is an empty input, which does not override config.
          servers: ${{ inputs.servers < 0 && ' ' || inputs.servers }}
          agents: ${{ inputs.agents < 0 && ' ' || inputs.agents }}
          rke2-version: ${{ inputs.rke2-version }}
          config: ${{ steps.inputs.outputs.config || inputs.config }}
          registries: ${{ secrets.registries }}
          channel-url: ${{ steps.cloud.outputs.channel-url }}
          artifact-url: ${{ steps.cloud.outputs.artifact-url }}
          teardown: ${{ inputs.cloud == 'simulated' && 'config' || '' }}
        env:
          XDG_CACHE_HOME: ${{ steps.own-cache.outputs.path || format('{0}/cache', runner.temp) }}
      - name: bootstrap-first-server
        id: bootstrap-first-server
        uses: $/actions/bootstrap-first-server
        with:
          cluster-name: ${{ inputs.cluster-name }}
      - name: join-servers
        id: join-servers
        uses: $/actions/join-servers
        with:
          cluster-name: ${{ inputs.cluster-name }}
      - name: join-agents
        id: join-agents
        uses: $/actions/join-agents
        with:
          cluster-name: ${{ inputs.cluster-name }}
      - name: install-cilium
        id: install-cilium
        uses: $/actions/install-cilium
        with:
          cluster-name: ${{ inputs.cluster-name }}
      - name: verify-ha
        id: verify-ha
        uses: $/actions/verify-ha
        with:
          cluster-name: ${{ inputs.cluster-name }}
          checks: ${{ inputs.checks }}
          profile: ${{ inputs.profile || 'standard' }} # cloud: local would leave out conformance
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
      # This comes last, because it would take the cores from the cluster.
      - name: Save RKE2 in the cache
        if: >-
          !cancelled() && steps.cache.outcome == 'success' && steps.provision-nodes.outcome == 'success'
          && !endsWith(steps.cache.outputs.cache-matched-key, steps.provision-nodes.outputs.rke2-version)
        continue-on-error: true # a full cache says nothing about the cluster
        uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: ${{ runner.temp }}/cache/rke2-action/preinstalled/*.ext4
          key: rke2-action-${{ runner.arch }}-${{ inputs.rke2-version }}-${{ steps.provision-nodes.outputs.rke2-version }}
      # The machines would end with the job anyway; that teardown leaves nothing is part of what is proven.
      # A real cluster is left to the post step of provision-nodes, which first explains a failure.
      - id: teardown
        if: always() && steps.cloud.outcome == 'success'
        uses: $/actions/teardown
        with:
          cluster-name: ${{ inputs.cluster-name }}
