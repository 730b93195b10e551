import { CannotRun } from "@receipts/command-line/world.ts";
import type { LedgerNeeds } from "./commands/world.ts";
import { randomBits } from "./journal/random-bits.ts";
import { stampsFrom } from "./journal/stamps.ts";
import type { EngineFiles } from "./store/pglite.ts";
import { openPglite } from "./store/pglite.ts";

export type { EngineFiles } from "./store/pglite.ts";

/**
 * Returns the commands' environment for a page, where every ledger is new and in memory. `load` supplies
 * PGlite's files; under Node it may return undefined.
 */
export function inPage(load: () => Promise<EngineFiles | undefined>): LedgerNeeds {
  return {
    open: async ({ database, data }) => {
      if (database !== undefined || data !== undefined) {
        throw new CannotRun("--database and --data are not available in the browser: use --events");
      }
      return openPglite(await load());
    },
    // There is no other process to wait for.
    pause: async () => false,
    stamps: stampsFrom(Date.now, randomBits),
  };
}
