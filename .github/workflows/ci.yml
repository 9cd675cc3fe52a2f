# The gate of this repository: what its README tells a contributor to do, on a new machine. A release waits for all of it,
# so what follows other projects' releases is in compatibility.yml.
name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # by release

permissions: {}

# The next push to a pull request replaces the run of the one before.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  gate:
    strategy:
      fail-fast: false
      matrix:
        stage: ['', clusters, simulation, every-workflow] # the first is `npm test` and the slow stages
    runs-on: ubuntu-24.04
    timeout-minutes: 130 # twice the longest stage on two cores, and the downloads
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false # the step below keeps npm's too
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: '1.27'
          cache: false # what it builds is kept below, whole
      # Each tool is in it under its version; what a run fetched or built besides, the next one finds.
      - id: tools
        uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: |
            ~/.cache/rke2-action
            ~/.npm
          key: tools-${{ runner.os }}-${{ hashFiles('package-lock.json', 'bin/tools.mjs', 'bin/real-parts.mjs', 'local-cloud/test/contract/upstream-kubernetes.ts', 'local-cloud/src/host/tools/**/*.ts') }}
          restore-keys: tools-${{ runner.os }}-
      # With this job's variables, the programs under test would take it for their own job, and write to its outputs and summary.
      - run: |
          unset "${!GITHUB_@}" "${!RUNNER_@}"
          bash .ci/run ${STAGE:+"$STAGE"}
        env:
          STAGE: ${{ matrix.stage }}
      # After a failure too, or each run would build everything again until one passes. The other stages need only a part.
      - if: ${{ !cancelled() && !matrix.stage && steps.tools.outputs.cache-hit != 'true' }}
        uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: |
            ~/.cache/rke2-action
            ~/.npm
          key: ${{ steps.tools.outputs.cache-primary-key }}

  # Beside the gate, which may have no Docker: the image that a release pushes.
  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Build the container image and start it
        run: docker run --rm "$(docker build --quiet .)" --version

  # What pr-status-check does for a user: the six actions on three real servers, the three gates, and a command.
  chain:
    permissions:
      contents: read
    uses: $/.github/workflows/cluster-local.yml
    with:
      cloud: local
      rke2-version: v1.37.4+rke2r1 # fixed, so that a new release of RKE2 can't block one of ours
      servers: 3
      conformance: smoke
      config: 'logs-of: default'
      run: |
        cd test/real-cluster/app
        docker build -t shop:pr .
        rke2-action load shop:pr
        helm install shop ./chart --wait
        npm test
