# Stands in for actions/cache/save, which can't be fetched here.
name: Save a cache (stand-in)
description: Says what would be saved.
inputs:
  path: { description: "Files or folders, one a line", required: true }
  key: { description: The key of the new entry, required: true }
runs:
  using: composite
  steps:
    - shell: bash
      env:
        KEY: ${{ inputs.key }}
      run: echo "::notice::cached $KEY"
