# Compares RKE2's releases and their sources with what this repository knows, creates real clusters, and keeps one issue about it.
name: upstream

on:
  schedule:
    - cron: '23 4 * * 1'
  workflow_dispatch:

permissions: {}

concurrency:
  group: upstream
  cancel-in-progress: false

jobs:
  compare:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    outputs:
      differs: ${{ steps.compare.outputs.differs }}
      report: ${{ steps.compare.outputs.report }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - id: compare
        run: |
          code=0
          npm run --silent upstream -- v1.33 stable latest >report.md || code=$?
          sources=0
          npm run --silent upstream -- --sources >>report.md || sources=$?
          if ((sources > code)); then code=$sources; fi
          cat report.md
          cat report.md >>"$GITHUB_STEP_SUMMARY"
          case $code in
            0) echo differs=false ;;
            1) echo differs=true ;;
            *) exit "$code" ;;
          esac >>"$GITHUB_OUTPUT"
          { echo 'report<<END OF REPORT'; cat report.md; echo 'END OF REPORT'; } >>"$GITHUB_OUTPUT"

  # Fails when RKE2's stable channel has moved past the default minor.
  stable:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm run --silent upstream -- --stable

  default:
    permissions:
      contents: read
    uses: $/.github/workflows/real-cluster.yml
    with:
      day-2: true

  latest:
    permissions:
      contents: read
    uses: $/.github/workflows/real-cluster.yml
    with:
      rke2: latest

  oldest:
    permissions:
      contents: read
    uses: $/.github/workflows/real-cluster.yml
    with:
      rke2: v1.33

  issue:
    needs: [compare, stable, oldest, default, latest]
    if: ${{ !cancelled() && needs.compare.result == 'success' }} # otherwise nothing is known
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
      issues: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: node bin/upstream-issue.mjs
        env:
          NEEDS: ${{ toJSON(needs) }}
          RUN: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          TOKEN: ${{ github.token }}
