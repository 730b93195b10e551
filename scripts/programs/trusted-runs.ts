import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Environment } from "receipts/runs/requirements.ts";

/**
 * The IDs of the runs that may execute outside the bubblewrap sandbox. They test this repository's own sample
 * applications, which connect only to `DATABASE_URL`.
 */
const trustedRuns = ["race/shop/last-ticket", "race/shop/scan"];

/**
 * Returns the environment variables that let a trusted run execute without bubblewrap. Returns undefined for any other
 * run.
 */
export function getUnsandboxedEnvironment({ id }: Pick<Run, "id">): Environment | undefined {
  // An environment variable is used because the `--no-sandbox` flag would change the run's command and add a warning
  // to its standard error.
  return trustedRuns.includes(id) ? { YICHUS_RACE_NO_SANDBOX: "1" } : undefined;
}
