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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 2
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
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
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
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
