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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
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
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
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
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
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
