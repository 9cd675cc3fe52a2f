name: Diagnose a cluster
description: Uploads every node's logs and state as an artifact, with secrets removed. Use it in a step with `if` set to failure().
author: rke2-action
branding:
  icon: search
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Defaults to the job's only cluster.
    default: ''
  cluster-owner:
    description: Repository that created the cluster, if it is another one and no earlier step of the job has named it.
    default: ''
  aws-region:
    description: AWS region. Defaults to AWS_REGION.
    default: ''
  logs-of:
    description: Namespaces whose pod logs, current and previous, are included. "*", in quotes, means all. Only obvious secrets are masked.
    default: ''
  cloud:
    description: aws or local. The step fails if the job uses the other. Defaults to the job's cloud.
    default: ''
outputs:
  directory:
    description: Directory with summary.txt and a folder for each node.
    value: ${{ steps.logs.outputs.directory }}
  archive:
    description: Path of a .tar.gz of all the files, for a bug report.
    value: ${{ steps.logs.outputs.archive }}
  cause:
    description: Why applications don’t work, in one line, for a commit status. Empty if no cause was found.
    value: ${{ steps.logs.outputs.cause }}
runs:
  using: composite
  steps:
    - id: logs
      uses: $/actions/node-logs
      env:
        RKE2_ACTION_OUTER_INPUTS: ${{ toJSON(inputs) }} # so that it warns of those that belong to another action
      with:
        cluster-name: ${{ inputs.cluster-name }}
        cluster-owner: ${{ inputs.cluster-owner }}
        aws-region: ${{ inputs.aws-region }}
        logs-of: ${{ inputs.logs-of }}
        cloud: ${{ inputs.cloud }}
    - if: always() && steps.logs.outputs.directory != ''
      uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
      continue-on-error: true # a full quota says nothing about the cluster
      with:
        name: diagnosis-${{ inputs.cluster-name || 'cluster' }}-${{ job.check_run_id }}
        path: ${{ steps.logs.outputs.directory }}
        overwrite: true # of an earlier diagnosis in this job
        retention-days: 14 # it may be large, and in a public repository every GitHub user can download it
