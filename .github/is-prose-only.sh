#!/bin/bash
# Usage: is-prose-only.sh SITE/
# Succeeds if only manuals and articles differ between HEAD and the live site's commit. The live site's code has passed
# the tests, whereas that of the previous push may have failed them.
set -euo pipefail

read_record() {
  # In `npm run workflow`, the site can be a directory.
  if [ -d "$1" ]; then cat "${1}execution.json"; else curl -fsSL --max-time 60 "${1}execution.json"; fi
}

commit=$(read_record "$1" | node -p 'const { commit } = JSON.parse(fs.readFileSync(0)); commit.clean && commit.sha' 2>/dev/null) || commit=
if ! [[ $commit =~ ^[0-9a-f]{40}$ ]] || ! git merge-base --is-ancestor "$commit" HEAD; then
  echo "The live site names no unmodified commit of this branch, so all tests run."
  exit 1
fi

echo "Files other than prose that differ from the live site's commit $commit:"
git --no-pager diff --name-only --exit-code "$commit" HEAD -- ':!docs/*.md' ':!content/*.mdx'
echo "None, so only tests/repository/ runs."
