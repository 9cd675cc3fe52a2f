# Stands in for actions/cache/restore, which can't be fetched here. The cache has one entry, whose key is STAND_IN_CACHED.
name: Restore a cache (stand-in)
description: Says which entry would be restored.
inputs:
  path: { description: "Files or folders, one a line", required: true }
  key: { description: The key to look for first, required: true }
  restore-keys: { description: The beginning of other keys that will do }
outputs:
  cache-matched-key: { description: The key of the restored entry, value: "${{ steps.find.outputs.key }}" }
runs:
  using: composite
  steps:
    - id: find
      shell: bash
      env:
        PREFIX: ${{ inputs.restore-keys || inputs.key }}
      run: if [[ ${STAND_IN_CACHED:-} == "$PREFIX"* ]]; then echo "key=$STAND_IN_CACHED" >>"$GITHUB_OUTPUT"; fi
