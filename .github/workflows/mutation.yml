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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version-file: .node-version
          package-manager-cache: false
      - run: npm ci --cache "$RUNNER_TEMP/npm"
      - run: npm run mutation -- "$TARGET"
        env:
          TARGET: ${{ matrix.target }}
