# Stands in for aws-actions/configure-aws-credentials, which can't be fetched here: the inputs that we give it, the
# variables that it exports. It takes no token: who may take which role is between GitHub and AWS. A test whose calls reach
# a local cloud gives it that cloud's key.
name: Configure AWS credentials (stand-in)
description: Exports what an AWS SDK reads.
inputs:
  role-to-assume: { description: ARN of the role, required: true }
  aws-region: { description: AWS region, required: true }
runs:
  using: composite
  steps:
    - shell: bash
      env:
        ROLE: ${{ inputs.role-to-assume }}
        REGION: ${{ inputs.aws-region }}
      run: |
        [[ $ROLE == arn:aws:iam::*:role/* ]] || { echo "::error::no role to assume: '$ROLE'"; exit 1; }
        {
          echo "STAND_IN_ROLE=$ROLE"
          echo "AWS_SESSION_TOKEN=${STAND_IN_SESSION_TOKEN:-}"
          echo "AWS_REGION=${REGION:?no aws-region}"
          echo "AWS_ACCESS_KEY_ID=${STAND_IN_ACCESS_KEY_ID:-AKIAOFTHESTANDIN0000}"
          echo "AWS_SECRET_ACCESS_KEY=${STAND_IN_SECRET_ACCESS_KEY:-secret-of-the-stand-in}"
        } >>"$GITHUB_ENV"
