# A tag creates a release: `npm run release -- 1.2.3`.
# The gate proves that the committed dist/ is what the build makes. A published release can't be changed any more, if the
# repository's settings say so (Settings, Releases, "Enable release immutability"); only the major tags v1 and 1 move on.
# After a failure, "Re-run failed jobs" continues.
name: release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+', 'v[0-9]+.[0-9]+.[0-9]+-*']

permissions: {}

concurrency:
  group: release
  cancel-in-progress: false
  queue: max

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Compare the tag with package.json
        run: |
          version=$(jq --raw-output .version package.json)
          if [ "v$version" != "$GITHUB_REF_NAME" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but package.json has version $version. Delete the tag, then run npm run release -- ${GITHUB_REF_NAME#v}."
            exit 1
          fi
          if [[ $version = 0.* ]]; then
            echo "::error::All examples name v1, and $GITHUB_REF_NAME would move v0. Delete the tag, then run npm run release -- 1.0.0."
            exit 1
          fi
      - name: Refuse to replace a published release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if gh api --silent "repos/$GITHUB_REPOSITORY/releases/tags/$GITHUB_REF_NAME" 2>/dev/null; then
            echo "::error::$GITHUB_REF_NAME is published, and its image must not change. To continue an interrupted run, choose \"Re-run failed jobs\"."
            exit 1
          fi

  gate:
    needs: version
    permissions:
      contents: read
    uses: $/.github/workflows/ci.yml

  image:
    needs: gate
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: push
        name: Build and push the image
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx create --use
          docker buildx build --push --platform linux/amd64,linux/arm64 --metadata-file "$RUNNER_TEMP/image.json" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --tag "$image:${GITHUB_REF_NAME#v}" .
          echo "image=$image" >>"$GITHUB_OUTPUT"
          jq --raw-output '"digest=" + .["containerimage.digest"]' "$RUNNER_TEMP/image.json" >>"$GITHUB_OUTPUT"
          # GitHub may create a package as private, and only a person can change that.
          if ! DOCKER_CONFIG=$(mktemp -d) docker manifest inspect "$image:${GITHUB_REF_NAME#v}" >/dev/null; then
            echo "::notice::$image can't be pulled without a login: change the visibility in the settings of the package, unless you want that"
          fi
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        continue-on-error: ${{ github.event.repository.private }} # there it takes GitHub Enterprise Cloud
        with:
          subject-name: ${{ steps.push.outputs.image }}
          subject-digest: ${{ steps.push.outputs.digest }}
          push-to-registry: true
          create-storage-record: false # takes one more permission

  publish:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - name: Pack the npm package and its bill of materials
        run: |
          mkdir release
          npm pack --pack-destination release
          node bin/build/sbom.mjs >release/sbom.cdx.json
      - name: Pin the workflows to copy, for repositories that allow no tags
        run: |
          for file in workflows/*.yml; do
            sed --regexp-extended "s|(uses: [^/ ]+/rke2-action[^@ ]*)@v[0-9]+|\1@$GITHUB_SHA # $GITHUB_REF_NAME|" "$file" >"release/${file##*/}"
          done
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        continue-on-error: ${{ github.event.repository.private }} # there it takes GitHub Enterprise Cloud
        with:
          subject-path: release/*.tgz
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        continue-on-error: ${{ github.event.repository.private }} # there it takes GitHub Enterprise Cloud
        with:
          subject-path: release/*.tgz
          sbom-path: release/sbom.cdx.json
      # With files, gh makes a draft, uploads them, and then publishes: an immutable release takes no file afterwards.
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if gh api --silent "repos/$GITHUB_REPOSITORY/releases/tags/$GITHUB_REF_NAME" 2>/dev/null; then
            echo "$GITHUB_REF_NAME was published before this job was interrupted"
            exit
          fi
          version=${GITHUB_REF_NAME#v}
          tags=$(gh api --paginate --jq '.[].ref' "repos/$GITHUB_REPOSITORY/git/matching-refs/tags/v")
          versions=$(sed --regexp-extended --quiet 's|^refs/tags/(v[0-9]+\.[0-9]+\.[0-9]+)$|\1|p' <<<"$tags" | sort --version-sort)
          options=(--latest="$([ "$(tail -n 1 <<<"$versions")" = "$GITHUB_REF_NAME" ] && echo true || echo false)")
          [[ $version != *-* ]] || options=(--prerelease)
          heading=$version
          [[ $version != *-* ]] || heading=Unreleased
          # The notes are shown outside the repository, so their links get its address.
          changes=$(awk -v wanted="## $heading" '/^## / { inside = $0 == wanted; next } inside' CHANGELOG.md |
            sed --regexp-extended "s|\]\(([^#):][^):]*)\)|]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/\1)|g")
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "$GITHUB_REF_NAME" "${options[@]}" --notes "$changes

          ### Install

          - Pinned: \`uses: $GITHUB_REPOSITORY@$GITHUB_SHA # $GITHUB_REF_NAME\`. The attached workflows are pinned like this.
          - Command line: \`npm install --global --allow-remote=root $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME/rke2-action-$version.tgz\`
          - Container: \`ghcr.io/${GITHUB_REPOSITORY,,}:$version\`
          - IAM roles need [the policies of this version]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/tree/$GITHUB_REF_NAME/policies): update them first.
          "
          immutable=$(gh api --jq .immutable "repos/$GITHUB_REPOSITORY/releases/tags/$GITHUB_REF_NAME")
          if [ "$immutable" != true ]; then
            echo "::warning::$GITHUB_REF_NAME can still be changed: select \"Enable release immutability\" in the settings of this repository"
          fi

  move-major-tag:
    needs: publish
    if: ${{ !contains(github.ref_name, '-') }} # never to a pre-release
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write
      packages: write
    steps:
      - name: Move the major tag, of the repository and of the image
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          major=${GITHUB_REF_NAME%%.*}
          git=repos/$GITHUB_REPOSITORY/git
          tags=$(gh api --paginate --jq '.[].ref' "$git/matching-refs/tags/$major.")
          newest=$(sed /-/d <<<"$tags" | sort --version-sort | tail -n 1)
          if [ "$newest" != "$GITHUB_REF" ]; then
            echo "::notice::$major stays where it is: $newest is newer than $GITHUB_REF"
            exit
          fi
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx imagetools create --tag "$image:${major#v}" "$image:${GITHUB_REF_NAME#v}"
          if gh api --silent "$git/ref/tags/$major"; then
            change=(--method PATCH "$git/refs/tags/$major" --field force=true)
          else
            change=(--method POST "$git/refs" --raw-field ref="refs/tags/$major")
          fi
          # No permission of a job allows this when the workflows of this commit differ from those of every branch.
          if ! gh api --silent "${change[@]}" --raw-field sha="$GITHUB_SHA"; then
            echo "::error::GitHub did not let this job move $major, perhaps as workflows have changed on main since. Move it yourself: git push --force origin $GITHUB_SHA:refs/tags/$major"
            exit 1
          fi
