import { expect, test } from "vitest";
import { listInstallations } from "../../scripts/servers/postgres.ts";
import type { FaultName } from "./fault-catalog.ts";
import { UnsupportedFaultError } from "./fault-environment.ts";
import { runFault } from "./run.ts";

const [installation] = await listInstallations();

/** To run this with more simulated expense groups: `npm run simulate -- --faults all --seeds 100`. */
test.for<[FaultName, number]>([
  ["line", 3],
  ["client", 1],
  ["server", 2],
  ["disk", 3],
  ["clock", 3],
  ["post", 3],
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
