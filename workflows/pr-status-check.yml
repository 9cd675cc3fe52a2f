# Copy to .github/workflows/ of your repository. Each pull request creates, verifies and
# deletes its own cluster, and sets the commit status rke2-action/ha. It fails on quorum, conformance, Cilium's connectivity or your command.
# Without AWS, and for forks, it is a real RKE2 with three servers on the runner.
# Pull requests from this repository use AWS when the repository variables RKE2_PR_ROLE (or RKE2_ROLE) and AWS_REGION are set.
# Require the check "ha" in the branch rules. Unlike a commit status, a fork's run can set it too. A merge queue runs it without AWS.
name: pr-status-check

on: [pull_request, merge_group]

env:
  CONFIG: .github/cluster.yaml # your cluster's settings, if this file exists. With RUN, add logs-of: NAMESPACE there
  RUN: '' # your command, which gets KUBECONFIG, such as: helm install shop ./chart --wait && helm test shop

permissions: {}

# Never cancelled in progress. A new push waits until the previous cluster is deleted.
concurrency:
  group: pr-status-check-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: false

jobs:
  pending:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: read
      statuses: write
    outputs:
      config: ${{ steps.config.outputs.path }}
      run: ${{ env.RUN }}
      has-run: ${{ env.RUN != '' }} # GitHub drops an output that seems to contain a secret
      # Dependabot brings unreviewed code, so it gets no AWS credentials.
      cloud: >-
        ${{ github.event.pull_request.head.repo.full_name == github.repository
        && github.event.pull_request.user.login != 'dependabot[bot]'
        && (vars.RKE2_PR_ROLE || vars.RKE2_ROLE) != '' && 'aws' || 'local' }}
    steps:
      - uses: org/rke2-action/actions/report-status@v1
        with:
          state: pending
          context: rke2-action/ha
          description: Creating and verifying a cluster
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Find the config file
        id: config
        run: |
          if [ -e "$CONFIG" ]; then
            echo "path=$CONFIG" >>"$GITHUB_OUTPUT"
          else
            echo "::notice::There is no $CONFIG, so this run takes no settings from the repository."
          fi

  local:
    needs: pending
    if: needs.pending.outputs.cloud == 'local'
    permissions:
      contents: read
    uses: org/rke2-action/.github/workflows/cluster-local.yml@v1
    with:
      cluster-name: pr-${{ github.event.pull_request.number || github.run_id }}
      cloud: local
      servers: 3
      config: ${{ needs.pending.outputs.config }}
      run: ${{ needs.pending.outputs.run }}

  aws:
    needs: pending
    if: needs.pending.outputs.cloud == 'aws'
    permissions:
      contents: read
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-up.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_PR_ROLE || vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: pr-${{ github.event.pull_request.number }}
      servers: 3 # overrides the pull request's file, because fewer have no quorum to test
      config: ${{ needs.pending.outputs.config }}
      run: ${{ needs.pending.outputs.run }}
      ttl: 2h
      teardown: always

  ha:
    needs: [pending, local, aws]
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      statuses: write
    env:
      RESULT: >-
        ${{ needs.pending.outputs.has-run == 'true' && !needs.pending.outputs.run && 'failure'
        || needs.pending.outputs.cloud == 'aws' && needs.aws.result || needs.local.result }}
      VERDICT: ${{ needs.aws.outputs.verdict || needs.local.outputs.verdict || 'none' }}
      SKIPPED: ${{ needs.aws.outputs.skipped-gates || needs.local.outputs.skipped-gates }}
      FAILURE: >-
        ${{ needs.aws.outputs.failure || needs.local.outputs.failure
        || needs.pending.outputs.has-run == 'true' && !needs.pending.outputs.run
        && 'RUN did not run, because GitHub took part of it for a secret. Move the command into a script' || '' }}
      REPORT: ${{ needs.aws.outputs.report-url || needs.local.outputs.report-url }}
    steps:
      - uses: org/rke2-action/actions/report-status@v1
        with:
          state: ${{ env.RESULT }}
          context: rke2-action/ha
          description: >-
            ${{ env.FAILURE || format('{0} cluster, verdict {1}{2}{3}', needs.pending.outputs.cloud, env.VERDICT,
            env.SKIPPED && format(' (not checked in full: {0})', env.SKIPPED) || '',
            env.RESULT != 'success' && ', but the run did not succeed' || '') }}
          target-url: ${{ env.REPORT }}
      - name: Fail when the cluster did
        run: |
          [ "$RESULT" != success ] || exit 0
          echo "::error::${FAILURE:-The job with the cluster ended as: $RESULT}"
          exit 1
