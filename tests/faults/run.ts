import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type { Installation } from "@receipts/postgres/installations.ts";
import type { SimulationViolation } from "../../ledger/testing/final-checks.ts";
import { createTestLedgers } from "../../ledger/testing/fresh-ledger.ts";
import type { SimulationResult } from "../../ledger/testing/simulate.ts";
import { simulate } from "../../ledger/testing/simulate.ts";
import type { FaultName } from "./fault-catalog.ts";
import { FAULTS } from "./fault-catalog.ts";

/**
 * The totals for the expense groups that were simulated with one fault. The counters are named as in the published
 * results file.
 */
export type FaultOutcome = {
  readonly fault: FaultName;
  /** The number of seeds that ran. Each seed generates one group. */
  readonly seeds: number;
  readonly events: number;
  /** The number of injected faults. */
  readonly struck: number;
  /** The number of calls that failed without a response. */
  readonly failed: number;
  /** The number of retries whose first attempt had in fact committed. */
  readonly unheard: number;
  /** The number of events that were delivered too early or more than once. */
  readonly untimely: number;
  readonly violations: readonly (SimulationViolation & { readonly seed: string })[];
};

/** Groups share a ledger, because creating fresh tables for each would take most of the time. */
const GROUPS_PER_LEDGER = 15;

/**
 * Simulates one expense group for each seed, on a server with the fault. Throws `UnsupportedFaultError` if this
 * machine cannot inject the fault. After a seed fails, the next seed gets a fresh ledger. If a simulation is aborted,
 * the remaining seeds are skipped.
 */
export async function runFault(
  installation: Installation,
  name: FaultName,
  seeds: readonly string[],
): Promise<FaultOutcome> {
  const environment = await FAULTS[name].open(installation);
  const ledgers = createTestLedgers(() => environment.database, "simulated");
  const totals = { events: 0, struck: 0, failed: 0, unheard: 0, untimely: 0 };
  const violations: FaultOutcome["violations"][number][] = [];
  let seedsRun = 0;
  try {
    let ledger = await ledgers.fresh();
    for (const [index, seed] of seeds.entries()) {
      if (index % GROUPS_PER_LEDGER === GROUPS_PER_LEDGER - 1) ledger = await ledgers.fresh();
      const fault = environment.createFault();
      const result = await simulate(ledger, seed, fault, environment.createWorkload?.(seed)).catch(
        toAbortedResult,
      );
      totals.events += result.events;
      totals.struck += fault.injectedCount?.() ?? result.untimely;
      totals.failed += result.failed;
      totals.unheard += result.unheard;
      totals.untimely += result.untimely;
      violations.push(...result.violations.map((violation) => ({ ...violation, seed })));
      seedsRun += 1;
      // Some clients of an aborted group are still running, so later results would be meaningless.
      if (result.violations.some(({ kind }) => kind === "broken off")) break;
      if (result.violations.length > 0) ledger = await ledgers.fresh();
    }
  } finally {
    await environment.close();
  }
  return { fault: name, seeds: seedsRun, ...totals, violations };
}

/**
 * Returns the result for a group whose clients could not finish. It counts as a failure, of the kind `broken off`
 * (aborted).
 */
function toAbortedResult(error: unknown): SimulationResult {
  const detail = getErrorMessage(error);
  return {
    events: 0,
    failed: 0,
    unheard: 0,
    untimely: 0,
    violations: [{ kind: "broken off", detail }],
  };
}
