name: Receipts
description: Reruns the commands behind your results on a pull request and reports the changes in one comment.
inputs:
  folder:
    description: The project directory, relative to the repository root.
    default: .
  token:
    description: The token used to post the comment. If empty, the comment is only written to the file in the `comment` output.
    default: ${{ github.token }}
  allow-unavailable:
    description: If `true`, a run that the runner cannot execute, such as one with a missing tool, does not fail the job.
    default: "false"
  twice:
    description: If `true`, each run must also give its result in another time zone and locale. A deploy does not need that.
    default: "false"
outputs:
  comment:
    description: The path of the file that contains the comment.
    value: ${{ steps.results.outputs.comment }}
  needed:
    description: Whether there is anything to report, `true` or `false`. If `false`, only an existing comment is updated.
    value: ${{ steps.results.outputs.needed }}
  tally:
    description: The number of runs, and how many of them are good.
    value: ${{ steps.results.outputs.tally }}
runs:
  using: composite
  steps:
    - id: results
      # Runs the version that your lock file installed. Nothing is downloaded.
      run: |
        flags=()
        if [ "$ALLOW_UNAVAILABLE" = true ]; then flags=(--allow-unavailable); fi
        if [ "$TWICE" = true ]; then flags+=(--twice); fi
        npx --no -- receipts pull-request "${flags[@]}"
      shell: bash
      working-directory: ${{ inputs.folder }}
      env:
        ALLOW_UNAVAILABLE: ${{ inputs.allow-unavailable }}
        TWICE: ${{ inputs.twice }}
        GITHUB_TOKEN: ${{ inputs.token }}
