# Copy to .github/workflows/ of your repository. A cluster on your own machines: Actions → create-datacenter-cluster → Run workflow.
# Set the repository variables RKE2_ROLE (ARN of the IAM role) and AWS_REGION first.
name: create-datacenter-cluster
run-name: ${{ inputs.task }} ${{ inputs.cluster-name }}

on:
  workflow_dispatch:
    inputs:
      cluster-name:
        description: Name of the cluster
        type: string
        required: true
      task:
        description: create also resumes, and adds machines. delete erases RKE2 and its data from the machines
        type: choice
        options: [create, delete]
        default: create
      balancer-address:
        description: Address of the API, an unused IPv4 address in the load balancers' network. A new cluster needs it
        type: string
      servers:
        description: Servers (control plane and etcd). default is 3, or as many as the cluster has
        type: choice
        options: [default, '1', '3', '5', '7']
        default: default
      agents:
        description: Agents (worker nodes). Empty for 3, or as many as the cluster has
        type: string
      ttl:
        description: Lifetime from now, such as 30d. Then a sweep erases RKE2 and its data. Empty for the current expiry. A new cluster then never expires
        type: string
      drills:
        description: Failure drills to run after verification
        type: choice
        options: [none, lose-balancer]
        default: none

permissions: {}

jobs:
  create:
    if: inputs.task == 'create'
    permissions:
      contents: read
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-own-machines.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: ${{ inputs.cluster-name }}
      topology: datacenter
      balancer-address: ${{ inputs.balancer-address }}
      servers: ${{ inputs.servers != 'default' && inputs.servers || '' }}
      agents: ${{ inputs.agents }}
      ttl: ${{ inputs.ttl }}
      drills: ${{ inputs.drills }}

  delete:
    if: inputs.task == 'delete'
    permissions:
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-down.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: ${{ inputs.cluster-name }}
