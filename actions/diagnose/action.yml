name: Diagnose a cluster
description: Fetches the logs and the state of every node of a cluster and keeps them with the run, secrets taken out. For a step with `if` set to failure().
author: rke2-action
branding:
  icon: search
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Default is the only cluster that this job has brought up.
    default: ''
  aws-region:
    description: AWS region. AWS_REGION of the job, unless you say otherwise.
    default: ''
  logs-of:
    description: Namespaces whose pods' current and previous logs are collected too. Secrets of your application are not recognized.
    default: ''
outputs:
  directory:
    description: Where the logs are, summary.txt and one folder a node.
    value: ${{ steps.logs.outputs.directory }}
  archive:
    description: Path of a .tar.gz in this directory with all files, for a bug report.
    value: ${{ steps.logs.outputs.archive }}
runs:
  using: composite
  steps:
    - id: logs
      uses: $/actions/node-logs
      with:
        cluster-name: ${{ inputs.cluster-name }}
        aws-region: ${{ inputs.aws-region }}
        logs-of: ${{ inputs.logs-of }}
    - if: always() && steps.logs.outputs.directory != ''
      uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
      with:
        name: diagnosis-${{ inputs.cluster-name || 'cluster' }}-${{ job.check_run_id }}
        path: ${{ steps.logs.outputs.directory }}
        overwrite: true # of an earlier diagnosis in this job
        retention-days: 14 # it may be large, and in a public repository every GitHub user can download it
