import { expect, test } from "vitest";
import { listInstallations } from "../../scripts/servers/postgres.ts";
import { includesNightly } from "../support/nightly.ts";
import type { FaultName } from "./fault-catalog.ts";
import { UnsupportedFaultError } from "./fault-environment.ts";
import { runFault } from "./run.ts";

const [installation] = await listInstallations();

/** To run this with more simulated expense groups: `npm run simulate -- --faults all --seeds 100`. */
test.for<[FaultName, number]>([
  ["line", includesNightly ? 3 : 1],
  ["client", 1],
  ["server", includesNightly ? 2 : 1],
  ["disk", includesNightly ? 3 : 1],
  ["clock", includesNightly ? 3 : 1],
  ["post", includesNightly ? 3 : 1],
])(
  "%s: with this fault injected, no event is lost or counted twice in %i simulated expense groups",
  async ([name, groups], { skip }) => {
    if (installation === undefined) return skip("no PostgreSQL here");
    const seeds = Array.from({ length: groups }, (_, index) => `seed ${index + 1}`);
    try {
      const { struck: injectedCount, violations } = await runFault(installation, name, seeds);
      expect(violations, `npm run simulate -- --faults ${name}`).toEqual([]);
      expect(injectedCount).toBeGreaterThan(0);
    } catch (error) {
      if (!(error instanceof UnsupportedFaultError)) throw error;
      skip(error.message);
    }
  },
);
