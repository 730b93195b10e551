import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { combinedCorruptionConformance } from "../audit/combined-corruption.conformance.ts";
import { growthConformance } from "../audit/growth.conformance.ts";
import { rebuildConformance } from "../audit/rebuild.conformance.ts";
import { rebuildPropertyConformance } from "../audit/rebuild-property.conformance.ts";
import { tamperedAmountsConformance } from "../audit/tampered-amounts.conformance.ts";
import { tamperedHistoryConformance } from "../audit/tampered-history.conformance.ts";
import { verifyConformance } from "../audit/verify.conformance.ts";
import { verifyEventsConformance } from "../audit/verify-events.conformance.ts";
import { weakGuardsConformance } from "../audit/weak-guards.conformance.ts";
import { applyConformance } from "../delivery/apply.conformance.ts";
import { batchingConformance } from "../delivery/batching.conformance.ts";
import { parkedConformance } from "../delivery/parked.conformance.ts";
import { relayConformance } from "../delivery/relay.conformance.ts";
import { appendConformance } from "../journal/append.conformance.ts";
import { appendAllConformance } from "../journal/append-all.conformance.ts";
import { guardsConformance } from "../journal/guards.conformance.ts";
import { readsConformance } from "../reads/reads.conformance.ts";
import { databaseConformance } from "../store/database.conformance.ts";
import type { Database } from "../store/database.ts";
import { migrateConformance } from "../store/migrate.conformance.ts";
import { createTestLedgers } from "./fresh-ledger.ts";
import { reuseLedgers } from "./reused-ledgers.testing.ts";
import { tryScript } from "./try-script.ts";

/**
 * Runs the conformance suites against one store. The engine is started once for all of them. `isBrief` selects only
 * those that exercise the adapter and the server's version: its values, errors, catalog and guards.
 */
export function storeConformance(
  name: string,
  open: () => Promise<Database>,
  { isBrief = false } = {},
): void {
  describe(name, () => {
    let engine: Database | undefined;
    beforeAll(async () => {
      engine = await open();
    });
    afterAll(() => engine?.close());
    const getEngine = (): Database => {
      if (engine === undefined) throw new Error("the engine is not started yet");
      return engine;
    };
    const ledgers = reuseLedgers(createTestLedgers(getEngine));
    databaseConformance(getEngine);
    guardsConformance(ledgers);
    relayConformance(ledgers);
    parkedConformance(ledgers);
    readsConformance(ledgers);
    combinedCorruptionConformance(ledgers);
    verifyConformance(ledgers);
    if (isBrief) return;
    migrateConformance(ledgers);
    appendConformance(ledgers);
    appendAllConformance(ledgers);
    applyConformance(ledgers);
    batchingConformance(ledgers);
    tamperedAmountsConformance(ledgers);
    tamperedHistoryConformance(ledgers);
    verifyEventsConformance(ledgers);
    growthConformance(ledgers);
    weakGuardsConformance(ledgers);
    rebuildConformance(ledgers);
    rebuildPropertyConformance(ledgers);
    test("a reused test ledger rejects changes to history, as a new one does", async () => {
      for (const use of ["first", "second"]) {
        await ledgers.withFresh(async (ledger) => {
          expect(await tryScript(ledger, "owner", "delete from journals"), use).toMatch(/^LG001/);
        });
      }
    });
  });
}
