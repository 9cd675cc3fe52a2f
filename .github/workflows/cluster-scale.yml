# Reusable: adds or removes servers and agents of a cluster.
name: cluster-scale

on:
  workflow_call:
    # generated from bin/build/workflow-inputs.ts
    inputs:
      cluster-name:
        description: Name of the cluster.
        type: string
        required: true
      role-to-assume:
        description: ARN of the IAM role that the jobs assume through OpenID Connect.
        type: string
        required: true
      aws-region:
        description: AWS region of the cluster, such as eu-west-1.
        type: string
        required: true
      cluster-owner:
        description: Repository that created the cluster, such as acme/shop, if it is not the calling one.
        type: string
        default: ''
      servers:
        description: Number of servers (1, 3, 5 or 7). By default it doesn't change.
        type: string
        default: ''
      agents:
        description: Number of agents (0 to 1000). By default it doesn't change.
        type: string
        default: ''
      drain-timeout:
        description: How long draining a node may take.
        type: string
        default: 5m
      confirm:
        description: Repeat the cluster's name to remove nodes even if their local volumes are lost, or their pods fit nowhere else.
        type: string
        default: ''
      dry-run:
        description: Only show the plan.
        type: boolean
        default: false
      probe:
        description: URL of your application to request continuously during a drill, upgrade or scale, such as http://shop.default/health.
        type: string
        default: ''
      longest-probe-gap:
        description: How long probe may go unanswered. The default is 20s.
        type: string
        default: ''
      max-failed-probes:
        description: How many requests to probe may fail. By default any number may, but not for more than 120s on end.
        type: string
        default: ''
      max-probe-latency:
        description: Limit for the p99 latency of probe, such as 500ms.
        type: string
        default: ''
      longest-write-gap:
        description: How long writes to the API may fail. The default is 20s.
        type: string
        default: ''
      max-write-latency:
        description: Limit for the p99 latency of writes to the API, such as 500ms.
        type: string
        default: ''
      max-failed-writes:
        description: Share of writes to the API that may fail, such as 0.5%. The default is 1%, but at least 100 writes. With a single server or without a load balancer there is no default limit.
        type: string
        default: ''
      longest-server-outage:
        description: How long the API or etcd of one server may be down. The default is 120s. With a single server, longest-write-gap applies instead.
        type: string
        default: ''
      environment:
        description: GitHub environment that the role trusts. Its reviewers must approve each job, including a cleanup.
        type: string
        default: ''
      runs-on:
        description: Label of a Linux runner, or several labels as a JSON list, such as ["self-hosted", "linux"].
        type: string
        default: ubuntu-latest
    # /generated
    outputs:
      steps:
        description: What was done, or would be, as a JSON list of sentences.
        value: ${{ jobs.scale.outputs.steps }}

permissions: {}

# The group of cluster-up and cluster-down: nobody may change the cluster meanwhile.
concurrency:
  group: rke2-action-${{ inputs.cluster-name }}
  cancel-in-progress: false
  queue: max # a cleanup that waits is not pushed out by the next run

jobs:
  scale:
    runs-on: ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on || 'ubuntu-latest' }}
    environment: ${{ inputs.environment }}
    timeout-minutes: 55 # the role's session ends after 60; the next run continues
    permissions:
      id-token: write
    outputs:
      steps: ${{ steps.scale.outputs.steps }}
    steps:
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ inputs.role-to-assume }}
          aws-region: ${{ inputs.aws-region }}
      - id: scale
        uses: $/actions/scale
        with:
          cluster-name: ${{ inputs.cluster-name }}
          cluster-owner: ${{ inputs.cluster-owner }}
          aws-region: ${{ inputs.aws-region }}
          servers: ${{ inputs.servers }}
          agents: ${{ inputs.agents }}
          drain-timeout: ${{ inputs.drain-timeout }}
          confirm: ${{ inputs.confirm }}
          dry-run: ${{ inputs.dry-run }}
          probe: ${{ inputs.probe }}
          longest-probe-gap: ${{ inputs.longest-probe-gap }}
          max-failed-probes: ${{ inputs.max-failed-probes }}
          max-probe-latency: ${{ inputs.max-probe-latency }}
          longest-write-gap: ${{ inputs.longest-write-gap }}
          max-failed-writes: ${{ inputs.max-failed-writes }}
          longest-server-outage: ${{ inputs.longest-server-outage }}
          max-write-latency: ${{ inputs.max-write-latency }}
      - if: failure() && steps.scale.outcome == 'failure'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          cluster-name: ${{ inputs.cluster-name }}
          aws-region: ${{ inputs.aws-region }}
      - if: always() && steps.scale.outputs.report-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: scale-report-${{ inputs.cluster-name }}-${{ job.check_run_id }}
          path: |
            ${{ steps.scale.outputs.report-path }}
            ${{ steps.scale.outputs.html-path }}
            ${{ steps.scale.outputs.requests-path }}
