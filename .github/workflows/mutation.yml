# Runs only on request: it takes hours, and not every target is known to reach the required score.
name: mutation
on:
  workflow_dispatch:
permissions: {}
concurrency:
  group: mutation-${{ github.ref }}
  cancel-in-progress: false
jobs:
  # Stryker starts a test worker for each mutant, so each target gets a machine of its own.
  mutation:
    strategy:
      fail-fast: false
      matrix:
        target: [money, postings, verify, escrow, search, certificate, manifest]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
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
      - run: npm ci --cache "$RUNNER_TEMP/npm"
      - run: npm run mutation -- "$TARGET"
        env:
          TARGET: ${{ matrix.target }}
