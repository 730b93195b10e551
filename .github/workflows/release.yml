name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
permissions: {}
concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false
jobs:
  check:
    uses: ./.github/workflows/check.yml
    permissions:
      contents: read

  pack:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: .node-version
          package-manager-cache: false
      - run: |
          version=$(node --print "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error file=package.json::The tag is $GITHUB_REF_NAME, but the version is $version. Tag this commit v$version, or change the version."
            exit 1
          fi
      - run: npm ci --cache "$RUNNER_TEMP/npm"
      - run: npm run pack
      # The names have no version, as in the manuals, because the release's URL has it.
      - run: |
          mkdir build/release
          cp build/packages/{evenly,receipts,receipts-astro,yichus}.tgz build/release
          cd build/release
          sha256sum -- *.tgz > SHA256SUMS
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: release
          path: build/release
          if-no-files-found: error
          overwrite: true
          retention-days: 7

  # Publishes the archives without running any code from the repository.
  publish:
    needs: [check, pack]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: release
      # gh uploads to a draft and publishes it last, so this also works if the repository has immutable releases.
      - run: |
          sha256sum --check --strict --quiet SHA256SUMS
          released=$(gh api --paginate "repos/$GH_REPO/releases" --jq '.[].tag_name')
          if grep -qxF "$GITHUB_REF_NAME" <<< "$released"; then
            echo "::error::$GITHUB_REF_NAME already has a release, and its archives must not change. Tag a new version. If that release is only a draft, delete it and rerun this job."
            exit 1
          fi
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)." \
            SHA256SUMS ./*.tgz
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
