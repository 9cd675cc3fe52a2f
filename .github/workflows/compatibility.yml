# Other systems, and the latest patch of the default RKE2. These jobs report, and no release waits for them: another project's change or outage must not block a fix.
name: compatibility

on:
  push:
    branches: [main]
  pull_request:

permissions: {}

# The next push to a pull request replaces the run of the one before.
concurrency:
  group: compatibility-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  # `npm test` needs only Node, so it must pass without Linux too.
  macos:
    runs-on: macos-15
    continue-on-error: true # not promised yet
    timeout-minutes: 20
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
      - run: |
          unset "${!GITHUB_@}" "${!RUNNER_@}"
          npm test

  # The scripts for the host and for nodes, with Rust's coreutils, sudo-rs and a new Python.
  userland:
    runs-on: ubuntu-26.04
    timeout-minutes: 45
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
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: '1.27'
          cache: false
      - run: |
          unset "${!GITHUB_@}" "${!RUNNER_@}"
          bash .ci/run scripts linux machines e2e

  # The latest patch of the default RKE2, and workloads from public registries on it.
  real-cluster:
    permissions:
      contents: read
    uses: $/.github/workflows/real-cluster.yml
