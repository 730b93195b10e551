#!/bin/bash
# Makes bubblewrap work on GitHub's Ubuntu runners, which do not include it.
set -euo pipefail

# `npm run workflow` executes this step too, and must not change a kernel setting of your machine.
if [ "${RUNNER_ENVIRONMENT:-}" != github-hosted ]; then exit 0; fi

sudo apt-get update -qq
sudo apt-get install --yes -qq --no-install-recommends bubblewrap
# From Ubuntu 24.04, AppArmor denies capabilities in unprivileged user namespaces. The runner is discarded after the job.
sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
# `yichus race` starts its own bubblewrap inside that of the run.
sandbox=(bwrap --dev-bind / / --unshare-net --unshare-pid --proc /proc)
"${sandbox[@]}" "${sandbox[@]}" true
