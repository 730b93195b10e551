import { CannotRunError } from "@receipts/command-line/context.ts";
import type { LedgerServices } from "./commands/context.ts";
import { fileCommands } from "./commands/tables/entries.ts";
import { createIdsAndClock } from "./journal/ids-and-clock.ts";
import { randomBits } from "./journal/random-bits.ts";
import type { EngineFiles } from "./store/pglite.ts";
import { openPglite } from "./store/pglite.ts";

export type { EngineFiles } from "./store/pglite.ts";

/**
 * Creates the commands' services for the browser, where every ledger is new and in memory. `load` supplies PGlite's
 * files; under Node it may return undefined.
 */
export function createBrowserServices(
  load: () => Promise<EngineFiles | undefined>,
): LedgerServices {
  return {
    open: async ({ database, data }) => {
      if (database !== undefined || data !== undefined) {
        throw new CannotRunError(
          "--database and --data are not available in the browser: use --events or --commands",
        );
      }
      return openPglite(await load());
    },
    // There is no other process to wait for.
    pause: async () => false,
    idsAndClock: createIdsAndClock(Date.now, randomBits),
    fileCommands,
  };
}
