# Reports how a pull request changes the results, using this repository's own action.
name: results
on:
  pull_request:
permissions: {}
concurrency:
  group: results-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  results:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    outputs:
      needed: ${{ steps.results.outputs.needed }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          fetch-depth: 2
          persist-credentials: false
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version-file: .node-version
          package-manager-cache: false
      - run: npm ci --cache "$RUNNER_TEMP/npm"
      - run: .github/install-bubblewrap.sh
      - id: results
        uses: ./
        with:
          token: ""
          twice: "true"
      - if: always() && steps.results.outputs.comment != ''
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: comment
          path: ${{ steps.results.outputs.comment }}
          if-no-files-found: error
          overwrite: true
          retention-days: 1

  # Posts the comment without running any code from the pull request. Pull requests from forks and Dependabot get
  # read-only access, so for them the report is only in the job summary.
  comment:
    needs: results
    if: >-
      !cancelled() && needs.results.outputs.needed != '' && github.actor != 'dependabot[bot]' &&
      github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      pull-requests: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: comment
      - run: |
          own='.[] | select(.user.type == "Bot" and (.body | startswith("<!-- receipts: "))) | .id'
          found=$(gh api --paginate "repos/$GH_REPO/issues/$NUMBER/comments?per_page=100" --jq "$own")
          read -r id <<< "$found" || true
          if [ -n "$id" ]; then
            gh api --silent --method PATCH "repos/$GH_REPO/issues/comments/$id" --field body=@receipts-comment.md
          elif [ "$NEEDED" = true ]; then
            gh api --silent "repos/$GH_REPO/issues/$NUMBER/comments" --field body=@receipts-comment.md
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          NEEDED: ${{ needs.results.outputs.needed }}
          NUMBER: ${{ github.event.pull_request.number }}
