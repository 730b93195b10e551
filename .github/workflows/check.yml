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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: .node-version
          package-manager-cache: false
      - run: npm ci --cache "$RUNNER_TEMP/npm"
      - run: .github/install-bubblewrap.sh
      - run: npm run check
      - run: npm test
