# Copy to .github/workflows/ of your repository. Started by hand, it brings back a cluster that has lost most of its servers. Run it without
# confirm first: its summary shows what would be lost. If it stops, run it again: it continues.
# Set the repository variables RKE2_ROLE (ARN of the IAM role) and AWS_REGION first.
name: recover-cluster

on:
  workflow_dispatch:
    inputs:
      cluster-name:
        description: Name of the cluster
        required: true
      confirm:
        description: The name again, to give up the lost servers. Empty only shows what would be lost

permissions: {}

jobs:
  recover:
    permissions:
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-recover.yml@v1
    with:
      cluster-name: ${{ inputs.cluster-name }}
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      confirm: ${{ inputs.confirm }}
