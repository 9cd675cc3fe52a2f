# Stands in for actions/upload-artifact, which can't be fetched here. The first path must exist, and the name be free in the
# whole run: each run of a test has a directory for that.
name: Upload an artifact (stand-in)
description: Lists what would be uploaded.
inputs:
  name: { description: Name, default: artifact }
  archive: { description: "false uploads one file as it is, under its own name", default: "true" }
  path: { description: "Files or folders, one a line", required: true }
  if-no-files-found: { description: "warn, error or ignore", default: warn }
  overwrite: { description: Whether an artifact of that name goes, default: "false" }
outputs:
  artifact-url: { description: Where GitHub shows it, value: "${{ steps.upload.outputs.url }}" }
runs:
  using: composite
  steps:
    - id: upload
      shell: bash
      env:
        NAME: ${{ inputs.name }}
        FILES: ${{ inputs.path }}
        OVERWRITE: ${{ inputs.overwrite }}
        ARCHIVE: ${{ inputs.archive }}
      run: |
        mapfile -t paths < <(grep . <<<"$FILES")
        [ -z "${STAND_IN_QUOTA_FULL:-}" ] || { echo "::error::Artifact storage quota has been hit"; exit 1; }
        [ -e "${paths[0]:-}" ] || { echo "::error::nothing to upload at $FILES"; exit 1; }
        [ "$ARCHIVE" = true ] || NAME=$(basename "$FILES")
        # act has no check runs, but a directory of its own for each job.
        NAME=${NAME//CHECK-RUN-ID/$(cksum <<<"$RUNNER_TEMP" | cut -d ' ' -f 1)}
        case $NAME in *[\"\:\<\>\|\*\?\\\/]*) echo "::error::The artifact name is not valid: $NAME"; exit 1 ;; esac
        [ "$OVERWRITE" != true ] || rm -rf "${ARTIFACTS_OF_RUN:?}/$NAME"
        mkdir "$ARTIFACTS_OF_RUN/$NAME" || {
          echo "::error::(409) Conflict: an artifact with this name already exists on the workflow run: $NAME"
          exit 1
        }
        echo "::notice::uploaded $NAME: $(find "${paths[@]}" -type f -printf '%f ' 2>/dev/null)"
        echo "url=https://github.com/octo/caller/actions/runs/1/artifacts/$NAME" >>"$GITHUB_OUTPUT"
