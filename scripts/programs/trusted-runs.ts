import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Environment } from "receipts/runs/requirements.ts";

/** The races of this repository's sample applications, which connect only to `DATABASE_URL`. */
const trustedRuns = ["race/shop/last-ticket"];

/**
 * Returns the environment variables that let a run execute without bubblewrap, or undefined if the run is not trusted
 * to.
 */
export function withoutBubblewrap({ id }: Pick<Run, "id">): Environment | undefined {
  // The flag `--no-sandbox` would change the run's command, and add a warning to its standard error.
  return trustedRuns.includes(id) ? { YICHUS_RACE_NO_SANDBOX: "1" } : undefined;
}
