# Copy to .github/workflows/ of your repository, and describe your cluster in clusters/staging.yaml. A pull request shows the plan,
# a merge applies it, and each night a run repairs and verifies the cluster.
# Set the repository variables RKE2_ROLE (ARN of the IAM role) and AWS_REGION first. For the plan's RKE2_PLAN_ROLE, see workflows/README.md.
name: cluster-in-git

on:
  pull_request:
    paths: [clusters/**]
  push:
    branches: [main]
    paths: [clusters/**]
  schedule:
    - cron: '43 3 * * *' # not on the hour, when GitHub delays or drops schedules
  workflow_dispatch:
    inputs:
      confirm:
        description: The cluster's name, if the plan says that a change needs confirmation

permissions: {}

env:
  CLUSTER: staging
  CONFIG: clusters/staging.yaml

jobs:
  plan:
    if: github.event_name == 'pull_request' && vars.RKE2_PLAN_ROLE && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-latest
    timeout-minutes: 15
    # Its role can run commands on the nodes, so let a reviewer approve this environment.
    environment: plan
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ vars.RKE2_PLAN_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - uses: org/rke2-action/actions/plan@v1
        id: plan
        with:
          cluster-name: ${{ env.CLUSTER }}
          config: ${{ env.CONFIG }}
      - if: steps.plan.outputs.obstacles != '[]'
        run: |
          echo '::error::This change could not be applied. The summary of this job says why.'
          exit 1

  up:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 350 # replacing machines can take hours, and rke2-action renews its credentials meanwhile
    env:
      RKE2_ACTION_RENEW_CREDENTIALS: 'true' # this job has no session policy that a renewal would drop
    # A merge must not take the place of a waiting nightly run, or the reverse. on-busy makes them take turns.
    concurrency:
      group: cluster-in-git-${{ github.event_name == 'schedule' && 'repair' || 'apply' }}
      cancel-in-progress: false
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
      - uses: org/rke2-action@v1
        with:
          cluster-name: ${{ env.CLUSTER }}
          # The nightly run has no file, so a merge that waits for confirmation blocks no repair.
          config: ${{ github.event_name != 'schedule' && env.CONFIG || '' }}
          confirm: ${{ inputs.confirm }}
          on-busy: wait
          api-access: none
          # To measure your application's availability during a change:
          # probe: http://shop.default/health
      - if: failure()
        uses: org/rke2-action/actions/diagnose@v1
        with:
          cluster-name: ${{ env.CLUSTER }}
