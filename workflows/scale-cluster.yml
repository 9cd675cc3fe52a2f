# Copy to .github/workflows/ of your repository. Start it manually to add or remove servers and agents. If it stops, run it again to resume.
# Set the repository variables RKE2_ROLE (ARN of the IAM role) and AWS_REGION first.
name: scale-cluster

on:
  workflow_dispatch:
    inputs:
      cluster-name:
        description: Name of the cluster
        required: true
      servers:
        description: Servers (1, 3, 5 or 7). Leave empty for no change
      agents:
        description: Agents. Leave empty for no change
      confirm:
        description: Repeat the name to remove nodes even if their local volumes are lost, or their pods fit nowhere else
      dry-run:
        description: Only show the plan
        type: boolean
        default: true

permissions: {}

jobs:
  scale:
    permissions:
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-scale.yml@v1
    with:
      cluster-name: ${{ inputs.cluster-name }}
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      servers: ${{ inputs.servers }}
      agents: ${{ inputs.agents }}
      confirm: ${{ inputs.confirm }}
      dry-run: ${{ inputs.dry-run }}
