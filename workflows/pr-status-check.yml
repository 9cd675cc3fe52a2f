# Copy to .github/workflows/ of your repository. Each pull request creates, verifies and
# deletes its own cluster, and sets the commit status rke2-action/ha. It fails on quorum, conformance, Cilium's connectivity or your command.
# Without AWS, and for forks, it is a real RKE2 with three servers on the runner.
# Pull requests from this repository use AWS when the repository variables RKE2_PR_ROLE and AWS_REGION are set.
# Require the check "ha" in the branch rules. Unlike a commit status, a fork's run can set it too. A merge queue runs it without AWS.
name: pr-status-check

on: [pull_request, merge_group]

env:
  CONFIG: .github/cluster.yaml # your cluster's settings, if this file exists. With RUN, add logs-of: NAMESPACE there
  # Your command. It gets KUBECONFIG, and each line NAME=value of the repository secret RKE2_RUN_ENV as a variable. For example:
  #   RUN: &run |
  #     docker build -t shop:pr .
  #     rke2-action load shop:pr
  #     helm install shop ./chart --set image.repository=shop,image.tag=pr --set-string token="$SHOP_TOKEN" --wait
  #     helm test shop
  RUN: &run '' # keep &run, by which the jobs below get it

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
      # Dependabot brings unreviewed code, so it gets no AWS credentials.
      cloud: >-
        ${{ github.event.pull_request.head.repo.full_name == github.repository
        && github.event.pull_request.user.login != 'dependabot[bot]'
        && vars.RKE2_PR_ROLE != '' && 'aws' || 'local' }}
    steps:
      - uses: org/rke2-action/actions/report-status@v1
        continue-on-error: true # an outage of GitHub's API says nothing about the cluster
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

  # To adjust the gates, add inputs of verify-ha to this job and the next, such as skip-checks or connectivity-test.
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
      run: *run # not an output of the first job: GitHub drops those that look as if they had a password
    secrets:
      # GitHub would give the secret to Dependabot's code whenever a person updates its branch.
      run-env: ${{ github.event.pull_request.user.login != 'dependabot[bot]' && secrets.RKE2_RUN_ENV || '' }}

  aws:
    needs: pending
    if: needs.pending.outputs.cloud == 'aws'
    permissions:
      contents: read
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-up.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_PR_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      # Other repositories may use the same account.
      cluster-name: pr-${{ format('{0}-{1}', github.event.pull_request.number, github.event.repository.id) }}
      servers: 3 # overrides the pull request's file, because fewer have no quorum to test
      config: ${{ needs.pending.outputs.config }}
      run: *run
      ttl: 2h
      teardown: always
      runs-on: ubuntu-24.04 # as the job local, so that your command gets the same Helm
    secrets:
      run-env: ${{ secrets.RKE2_RUN_ENV }}

  ha:
    needs: [pending, local, aws]
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      statuses: write
    env:
      RESULT: ${{ needs.pending.outputs.cloud == 'aws' && needs.aws.result || needs.local.result }}
      VERDICT: ${{ needs.aws.outputs.verdict || needs.local.outputs.verdict || 'none' }}
      CAVEATS: ${{ needs.aws.outputs.caveats || needs.local.outputs.caveats }}
      FAILURE: ${{ needs.aws.outputs.failure || needs.local.outputs.failure }}
      REPORT: ${{ needs.aws.outputs.report-url || needs.local.outputs.report-url }}
    steps:
      - uses: org/rke2-action/actions/report-status@v1
        continue-on-error: true # an outage of GitHub's API says nothing about the cluster
        with:
          state: ${{ env.RESULT }}
          context: rke2-action/ha
          # After "Re-run failed jobs", GitHub may keep the earlier failure.
          description: >-
            ${{ env.RESULT != 'success' && env.FAILURE
            || format('{0} cluster, verdict {1}{2}{3}', needs.pending.outputs.cloud, env.VERDICT,
            env.CAVEATS && format(' ({0})', env.CAVEATS) || '',
            env.RESULT != 'success' && ', but the run did not succeed' || '') }}
          target-url: ${{ env.REPORT }}
      - name: Fail when the cluster did
        run: |
          [ "$RESULT" != success ] || exit 0
          message=${FAILURE:-The job with the cluster ended as: $RESULT}
          echo "::error::${message//%/%25}"
          exit 1
