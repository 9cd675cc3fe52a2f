# Copy to .github/workflows/ of your repository. To create or delete a cluster manually: Actions → create-ephemeral-cluster → Run workflow.
# For AWS, set the repository variables RKE2_ROLE (ARN of the IAM role) and AWS_REGION first.
name: create-ephemeral-cluster
run-name: ${{ inputs.task }} ${{ inputs.cluster-name }} on ${{ inputs.cloud }}

on:
  workflow_dispatch:
    inputs:
      cluster-name:
        description: Name of the cluster
        type: string
        required: true
      task:
        description: create also repairs a cluster, and applies a new ttl. delete removes it with its data, and needs only the name
        type: choice
        options: [create, delete]
        default: create
      cloud:
        description: 'local: a real RKE2 on the runner, without AWS. It ends with this run, whatever ttl and teardown say'
        type: choice
        options: [aws, local]
        default: aws
      servers:
        description: Servers (control plane and etcd). On the runner, default is 3. On AWS it is what config says or the cluster has, or else 3
        type: choice
        options: [default, '1', '3', '5', '7']
        default: default
      agents:
        description: Agents (worker nodes). Empty for what config says or the cluster has, or else 3 (none on the runner)
        type: string
      rke2-version:
        description: stable, latest, a minor such as v1.35, or exact. Empty for what config says or the cluster has, or else the action's default
        type: string
      ttl:
        description: Lifetime from now, such as 90m or 30d. Then the machines and their disks are deleted. A cluster that has longer left keeps that. If you leave it at 4h, ttl or protect in config applies instead
        type: string
        default: 4h
      config:
        description: More settings as YAML, or the path of a file with them. Empty for .github/cluster.yaml, if it exists
        type: string
      drills:
        description: Failure drills to run after verification
        type: choice
        options: [none, lose-one-server, lose-leader, restart-servers, lose-agent, partition-server, lose-zone]
        default: none
      run:
        description: A command to run with KUBECONFIG after verification, such as kubectl get nodes
        type: string
      teardown:
        description: When to delete it in this run
        type: choice
        options: [on-failure, always, never]
        default: on-failure

env:
  CONFIG: .github/cluster.yaml # your cluster's settings, if this file exists

permissions: {}

jobs:
  config:
    if: inputs.task == 'create'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: read
    outputs:
      path: ${{ steps.config.outputs.path }}
      ttl: ${{ steps.lifetime.outputs.ttl }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Find the config file
        id: config
        if: inputs.config == ''
        run: |
          if [ -e "$CONFIG" ]; then
            echo "path=$CONFIG" >>"$GITHUB_OUTPUT"
          else
            echo "::notice::There is no $CONFIG, so this run takes no settings from the repository."
          fi
      - name: Choose the lifetime
        id: lifetime
        env:
          TTL: ${{ inputs.ttl }}
          SETTINGS: ${{ inputs.config || steps.config.outputs.path }}
        run: |
          if [ -f "$SETTINGS" ]; then SETTINGS=$(sed 's/#.*//' <"$SETTINGS"); fi
          # The form's default must not override a lifetime that somebody chose.
          if [ "$TTL" = 4h ] && grep -Eiq '(^|[{,] *)"?(ttl"?:|protect"?: *.?true)' <<<"$SETTINGS"; then TTL=; fi
          echo "ttl=$TTL" >>"$GITHUB_OUTPUT"
      - name: Warn that ttl has no effect
        if: inputs.cloud == 'local' && inputs.ttl != '' && inputs.ttl != '4h'
        run: echo '::warning::ttl has no effect, because a cluster on the runner ends with this run. To keep a cluster, choose the cloud aws.'
      - name: Say how this form extends and deletes the cluster
        if: inputs.cloud == 'aws' && inputs.teardown != 'always'
        run: |
          echo 'Until the cluster expires, you can keep it longer: run this workflow again with the same name and a new **ttl**.' \
            'Once it is deleted, the same form **creates a new cluster**.' \
            'The task **delete** deletes whichever cluster has the name by then, also an expired one.' \
            'The commands in the summary of the job **up** only ever work on this cluster.' >>"$GITHUB_STEP_SUMMARY"

  up:
    needs: config
    if: inputs.cloud == 'aws'
    permissions:
      contents: read
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-up.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: ${{ inputs.cluster-name }}
      servers: ${{ fromJSON(inputs.servers == 'default' && '-1' || inputs.servers) }}
      agents: ${{ fromJSON(inputs.agents || '-1') }}
      rke2-version: ${{ inputs.rke2-version }}
      ttl: ${{ needs.config.outputs.ttl }}
      config: ${{ inputs.config || needs.config.outputs.path }}
      drills: ${{ inputs.drills }}
      run: ${{ inputs.run }}
      teardown: ${{ inputs.teardown }}
      runs-on: ubuntu-24.04 # as the job local, so that your command gets the same Helm

  local:
    needs: config
    if: inputs.cloud == 'local'
    permissions:
      contents: read
    uses: org/rke2-action/.github/workflows/cluster-local.yml@v1
    with:
      cloud: local
      cluster-name: ${{ inputs.cluster-name }}
      servers: ${{ fromJSON(inputs.servers == 'default' && '3' || inputs.servers) }}
      agents: ${{ fromJSON(inputs.agents || '-1') }}
      rke2-version: ${{ inputs.rke2-version }}
      config: ${{ inputs.config || needs.config.outputs.path }}
      drills: ${{ inputs.drills }}
      run: ${{ inputs.run }}

  delete:
    if: inputs.task == 'delete' && inputs.cloud == 'aws'
    permissions:
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-down.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: ${{ inputs.cluster-name }}

  # A cluster of this name on AWS is not the one that was named.
  refuse:
    if: inputs.task == 'delete' && inputs.cloud == 'local'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions: {}
    steps:
      - run: |
          echo '::error::Nothing was deleted. A cluster on the runner ends with its run. To delete one on AWS, choose the cloud aws.'
          exit 1
