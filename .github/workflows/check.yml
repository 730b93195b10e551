name: check
on:
  pull_request:
  workflow_call:
permissions: {}
concurrency:
  # Deploys also call this workflow, and must never be cancelled midway.
  group: check-${{ github.event_name }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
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
      - run: .github/install-bubblewrap.sh
      - run: npm run check
      - run: npm test
