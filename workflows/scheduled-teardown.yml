# Copy to .github/workflows/ of your repository. Every hour it deletes each cluster that is past its expires-at tag,
# no matter which run created it. It keeps an issue open while that fails. A manual run only lists them, unless you turn dry-run off.
# Set the repository variables RKE2_ROLE (ARN of the IAM role) and AWS_REGION first.
name: scheduled-teardown

on:
  schedule:
    - cron: '17 * * * *' # not on the hour, when GitHub delays or drops schedules
  workflow_dispatch:
    inputs:
      dry-run:
        description: Only list expired clusters
        type: boolean
        default: true

permissions: {}

concurrency:
  group: scheduled-teardown-${{ vars.AWS_REGION }}
  cancel-in-progress: false

jobs:
  sweep:
    runs-on: ubuntu-latest
    timeout-minutes: 50
    permissions:
      id-token: write
      issues: write
    steps:
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ vars.RKE2_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - uses: org/rke2-action/actions/sweep@v1
        with:
          aws-region: ${{ vars.AWS_REGION }}
          dry-run: ${{ github.event_name == 'workflow_dispatch' && inputs.dry-run }}
      # A second job for this would double the billed minutes.
      - name: Close the issue
        if: github.event_name != 'workflow_dispatch' || !inputs.dry-run
        continue-on-error: true # a repository may have no issues
        shell: bash
        env:
          STATE: closed
          REGION: ${{ vars.AWS_REGION }}
          TOKEN: ${{ github.token }}
        run: &issue |
          trap 'echo "::warning::The issue about failed sweeps could not be read or written. Are issues enabled in this repository?"' ERR
          issues() {
            curl --fail --silent --show-error --max-time 30 --header @<(echo "Authorization: Bearer $TOKEN") \
              --header 'Content-Type: application/json' "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues$1" "${@:2}"
          }
          export FAILS='The scheduled teardown fails'
          export TITLE="$FAILS${REGION:+ in $REGION}"
          run="[The sweep of $(date -u '+%F %R') UTC]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID)"
          body="$run failed, so expired clusters may still cost money. That run says why. The next sweep that passes closes this issue."
          [ "$STATE" = open ] || body="$run passed."
          # Also the issue from before the region was set.
          numbers=$(issues '?creator=github-actions%5Bbot%5D&sort=updated&per_page=100' |
            jq '.[] | select(.title == env.TITLE or (env.STATE == "closed" and .title == env.FAILS)).number')
          for number in $numbers; do
            issues "/$number" --request PATCH --data "$(jq --null-input --arg body "$body" '{$body, state: env.STATE}')" | jq -r .html_url
          done
          if [ -z "$numbers" ] && [ "$STATE" = open ]; then
            issues '' --data "$(jq --null-input --arg body "$body" '{$body, title: env.TITLE}')" | jq -r .html_url
          fi

  # GitHub itself notifies only the person who last edited the schedule. This job uses no action, because a job runs no step
  # if one of its actions can't be downloaded.
  issue:
    needs: sweep
    if: always() && needs.sweep.result != 'success' && (github.event_name != 'workflow_dispatch' || !inputs.dry-run)
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      issues: write
    steps:
      - name: Open or update the issue
        continue-on-error: true # a repository may have no issues
        shell: bash
        env:
          STATE: open
          REGION: ${{ vars.AWS_REGION }}
          TOKEN: ${{ github.token }}
        run: *issue
