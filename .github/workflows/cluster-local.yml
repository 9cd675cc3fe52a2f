# Reusable: the whole chain on the local cloud, without AWS and without secrets, so forks may run it.
# One job, because the local cloud ends with its job. A workflow of its own, because a caller must grant every permission
# that any job of a called workflow asks for, a skipped one too. Who tests forks should not have to grant `id-token: write`.
name: cluster-local

on:
  workflow_call:
    inputs:
      cluster-name:
        description: Name of the cluster.
        type: string
        default: local
      servers:
        description: Number of servers, 1, 3, 5 or 7. With -1, as many as config says, or 3.
        type: number
        default: -1 # a number can't be empty, and 0 agents are a choice
      agents:
        description: Number of agents, 0 to 1000. With -1, as many as config says, or 3.
        type: number
        default: -1
      rke2-version:
        description: stable, latest, a minor such as v1.35, or exact such as v1.35.4+rke2r1. By default what config says, or stable.
        type: string
        default: ''
      config:
        description: More settings as YAML, inline or the path of a file in the calling repository.
        type: string
        default: ''
      drills:
        description: Failure drills to run after verification, none or names such as lose-leader.
        type: string
        default: none
      speed:
        description: How many times shorter waiting is than on AWS, 1 to 100.
        type: number
        default: 20
      runs-on:
        description: Label of a Linux runner, or several as a JSON list, such as ["self-hosted", "linux"].
        type: string
        default: ubuntu-24.04 # as in ci.yml; ubuntu-latest is 26.04, with other coreutils and another sudo
    secrets:
      registries:
        description: RKE2's registries.yaml with its passwords, on one line. It replaces registries in config, which GitHub prints in the log.
        required: false
    outputs:
      verdict:
        description: The verdict on high availability, pass or fail.
        value: ${{ jobs.local.outputs.verdict }}
      report-url:
        description: Where GitHub shows the report, to people who may read this repository.
        value: ${{ jobs.local.outputs.report-url }}
      rke2-version:
        description: The exact version of RKE2 that was asked for.
        value: ${{ jobs.local.outputs.rke2-version }}

permissions: {}

jobs:
  local:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-24.04' }}
    timeout-minutes: 30
    permissions:
      contents: read
    outputs:
      verdict: ${{ steps.cluster.outputs.verdict }}
      report-url: ${{ steps.page.outputs.artifact-url }}
      rke2-version: ${{ steps.cluster.outputs.rke2-version }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: cloud
        uses: $/actions/local-cloud
        with:
          speed: ${{ inputs.speed }}
      - id: cluster
        uses: $/actions/cluster
        with:
          cluster-name: ${{ inputs.cluster-name }}
          # A space is an empty input, which does not override config.
          servers: ${{ inputs.servers < 0 && ' ' || inputs.servers }}
          agents: ${{ inputs.agents < 0 && ' ' || inputs.agents }}
          rke2-version: ${{ inputs.rke2-version }}
          config: ${{ inputs.config }}
          registries: ${{ secrets.registries }}
          drills: ${{ inputs.drills }}
          channel-url: ${{ steps.cloud.outputs.channel-url }}
          artifact-url: ${{ steps.cloud.outputs.artifact-url }}
          html-path: ${{ runner.temp }}/ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}.html
      - if: failure() && steps.cluster.outcome == 'failure'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          cluster-name: ${{ inputs.cluster-name }}
      - if: always() && steps.cluster.outputs.report-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ha-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}
          path: ${{ steps.cluster.outputs.report-path }}
      - id: page
        if: always() && steps.cluster.outputs.html-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          archive: false # GitHub shows it in the browser, by the name of the file
          path: ${{ steps.cluster.outputs.html-path }}
      # The machines would end with the job anyway; that teardown leaves nothing is part of what is proven.
      - if: always() && steps.cloud.outcome == 'success'
        uses: $/actions/teardown
        with:
          cluster-name: ${{ inputs.cluster-name }}
