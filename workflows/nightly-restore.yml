# Copy to .github/workflows/ of your repository. Every night it restores the newest backup into an isolated cluster, compares its objects, and
# deletes it. It sets the commit status rke2-action/restore, keeps each report for 90 days, and keeps an issue open while the restore fails.
# Set the repository variables RKE2_ROLE (ARN of the IAM role), AWS_REGION and RKE2_BACKUPS (s3://BUCKET/FOLDER/CLUSTER) first.
name: nightly-restore

on:
  schedule:
    - cron: '43 2 * * *' # not on the hour, when GitHub delays or drops schedules
  workflow_dispatch:

permissions: {}

concurrency:
  group: nightly-restore
  cancel-in-progress: false

jobs:
  restore:
    runs-on: ubuntu-latest
    timeout-minutes: 55
    permissions:
      id-token: write
    outputs:
      report-url: ${{ steps.report.outputs.artifact-url }}
    steps:
      # Without RKE2_BACKUPS, an empty cluster would be created and would pass.
      - if: ${{ !vars.RKE2_BACKUPS }}
        run: |
          echo '::error::Set the repository variable RKE2_BACKUPS to s3://BUCKET/FOLDER/CLUSTER.'
          exit 1
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ vars.RKE2_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - uses: org/rke2-action/actions/cluster@v1
        id: cluster
        with:
          cluster-name: restore-${{ github.run_id }}
          restore-from: ${{ vars.RKE2_BACKUPS }}
          restore-max-age: 26h
          api-access: none
          ttl: 2h
      - if: ${{ !cancelled() && steps.cluster.outputs.report-path }}
        id: report
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: restore-report-${{ github.run_attempt }}
          path: ${{ steps.cluster.outputs.report-path }}
          retention-days: 90

  teardown:
    needs: restore
    if: always()
    permissions:
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-down.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: restore-${{ github.run_id }}
      only-own: true

  status:
    needs: restore
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      statuses: write
    steps:
      - uses: org/rke2-action/actions/report-status@v1
        with:
          context: rke2-action/restore
          state: ${{ needs.restore.result }}
          description: Restore of the newest backup
          target-url: ${{ needs.restore.outputs.report-url }}

  # This job uses no action, because a job runs no step if one of its actions can't be downloaded.
  alert:
    needs: [restore, teardown]
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      issues: write
    steps:
      - name: Open, update or close the issue
        shell: bash
        env:
          TITLE: The nightly restore fails
          STATE: ${{ needs.restore.result == 'success' && needs.teardown.result == 'success' && 'closed' || 'open' }}
          RESULT: 'restore: ${{ needs.restore.result }}, teardown: ${{ needs.teardown.result }}'
          TOKEN: ${{ github.token }}
        run: |
          issues() {
            curl --fail --silent --show-error --max-time 30 --header @<(echo "Authorization: Bearer $TOKEN") \
              --header 'Content-Type: application/json' "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues$1" "${@:2}"
          }
          issue=$(issues '?creator=github-actions%5Bbot%5D&per_page=100' | jq 'map(select(.title == env.TITLE))[0]')
          line="- [$(date -u +%F)]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID) $RESULT"
          next=$(jq --arg line "$line" '{title: env.TITLE, body: ($line + "\n" + .body)[:60000]}' <<<"$issue")
          if [ "$issue" != null ]; then
            issues "/$(jq .number <<<"$issue")" --request PATCH --data "$(jq '.state = env.STATE' <<<"$next")" | jq -r .html_url
          elif [ "$STATE" = open ]; then
            issues '' --data "$next" | jq -r .html_url
          fi
