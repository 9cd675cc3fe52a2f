# Copy to .github/workflows/ of your repository, and fill in your own two steps. Each night the main branch is installed and saved,
# and each pull request is tested on a copy. Run it once manually for the first save. Set the repository variables RKE2_ROLE,
# RKE2_PR_ROLE and AWS_REGION first. Pull requests can only use names that start with pr-. All copies share their keys.
# The names have the repository's id, because other repositories may use the same account.
name: saved-cluster

on:
  schedule:
    - cron: 23 2 * * *
  workflow_dispatch:
  pull_request:

permissions: {}

# Never cancelled in progress. A new push waits until the previous copy is deleted.
concurrency:
  group: saved-cluster-${{ github.event.pull_request.number || 'main' }}
  cancel-in-progress: false

jobs:
  save:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 55
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ vars.RKE2_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - uses: org/rke2-action/actions/cluster@v1
        with:
          cluster-name: app-${{ github.repository_id }}-main
          servers: 1
          agents: 1
          balancer: none
          ttl: 2h
      - name: Install your application and its data, and wait until it is ready
        run: echo "helm upgrade --install app ./chart --wait"
      # If a nightly run fails, pull requests use the previous save, for up to a week.
      - uses: org/rke2-action/actions/save@v1
        with:
          cluster-name: app-${{ github.repository_id }}-main
          as: pr-app-${{ github.repository_id }}
          then: delete
          ttl: 7d

  # Each copy needs a VPC, and a region allows five, including the default one. So pull requests queue in as many lanes as you have VPCs to
  # spare. For more, raise "VPCs per Region" (L-F678F1CE) in Service Quotas.
  lane:
    # Forks and Dependabot get no AWS credentials.
    if: vars.RKE2_PR_ROLE != '' && github.event.pull_request.head.repo.full_name == github.repository && github.event.pull_request.user.login != 'dependabot[bot]'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions: {}
    outputs:
      number: ${{ steps.choose.outputs.number }}
    steps:
      - id: choose
        env:
          LANES: 3
          PULL_REQUEST: ${{ github.event.pull_request.number }}
        run: echo "number=$((PULL_REQUEST % LANES))" >>"$GITHUB_OUTPUT"

  test:
    needs: lane
    concurrency:
      group: saved-cluster-lane-${{ needs.lane.outputs.number }}
      cancel-in-progress: false
      queue: max
    runs-on: ubuntu-latest
    timeout-minutes: 55
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ vars.RKE2_PR_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - uses: org/rke2-action/actions/cluster@v1
        with:
          cluster-name: pr-app-${{ github.repository_id }}-${{ github.event.pull_request.number }}
          from: pr-app-${{ github.repository_id }}
          wait-for: nodes
          teardown: always
          ttl: 2h
          logs-of: default # printed if the job fails; everyone who can read the run can read them
      - name: Install the changes of the pull request, and run your tests
        run: echo "helm upgrade app ./chart --wait && npm test"

  teardown:
    needs: [save, test]
    if: always() && (contains(needs.*.result, 'failure') || contains(needs.*.result, 'cancelled'))
    permissions:
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-down.yml@v1
    with:
      role-to-assume: ${{ !github.event.pull_request && vars.RKE2_ROLE || vars.RKE2_PR_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: ${{ format(github.event.pull_request && 'pr-app-{0}-{1}' || 'app-{0}-main', github.repository_id, github.event.pull_request.number) }}
      keep-existing: true # a cluster of this name that worked before this run stays
