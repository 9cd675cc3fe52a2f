# Copy to .github/workflows/ of your repository. Start it manually to upgrade RKE2 while your tests run: servers one at a time,
# then agents in batches. If it stops, run it again to resume.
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
        description: Only show the plan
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
      # Put your tests here. kubectl and KUBECONFIG are available.
      run: kubectl get nodes
      # To measure your application's availability:
      # probe: http://shop.default/health
