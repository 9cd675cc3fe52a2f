# Copy to .github/workflows/ of your repository. Started by hand, it upgrades a cluster to another version of RKE2, one node after another, and
# runs your tests meanwhile. If it stops, run it again: it continues.
# Set the repository variables RKE2_ROLE (ARN of the IAM role) and AWS_REGION first.
name: upgrade-cluster

on:
  workflow_dispatch:
    inputs:
      cluster-name:
        description: Name of the cluster
        required: true
      rke2-version:
        description: The version to upgrade to, such as v1.36
        required: true
      dry-run:
        description: Only show the steps
        type: boolean
        default: true

permissions: {}

jobs:
  upgrade:
    permissions:
      contents: read
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-upgrade.yml@v1
    with:
      cluster-name: ${{ inputs.cluster-name }}
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      rke2-version: ${{ inputs.rke2-version }}
      dry-run: ${{ inputs.dry-run }}
      # Your own tests: kubectl and KUBECONFIG work here.
      run: kubectl get nodes
      # To measure what the users of your application notice:
      # probe: http://shop.default/health
