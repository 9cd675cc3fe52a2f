# Stands in for aws-actions/configure-aws-credentials, which can't be fetched here: the inputs that we give it, and the variables that it exports.
name: Configure AWS credentials (stand-in)
description: Exports what an AWS SDK reads, if the role trusts this job.
inputs:
  role-to-assume: { description: ARN of the role, required: true }
  aws-region: { description: AWS region, required: true }
runs:
  using: node24
  main: assume-role.mjs
