import { CannotRun } from "@receipts/command-line/world.ts";
import { idSchema } from "@receipts/formats/ledger/ledger-values.ts";
import { encodeRebuild } from "@receipts/formats/ledger/rebuild.ts";
import { rebuildBalances } from "../audit/rebuild.ts";
import { readNames } from "../reads/names.ts";
import { rebuildText } from "../report/texts.ts";
import { SQL_STATE, sqlStateOf } from "../store/sql-state.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedgerTo } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { bookIfAsked, deliverReport, requireLedger } from "./output.ts";
import type { World } from "./world.ts";

/** `evenly rebuild-balances [group]`: 0 when it is done, whether or not something had to change. */
export async function rebuildCommand(
  world: World,
  options: LedgerOptions & OutputOptions & { readonly group: string | undefined },
): Promise<number> {
  const place = requireLedger(world, options);
  const { group } = options;
  if (group !== undefined && !idSchema.safeParse(group).success) {
    throw new CannotRun(`"${group}" is not a group id: expected a lowercase UUID`);
  }
  const report = await withLedgerTo("change", world, place, async (database) => {
    world.progress("rebuilding");
    const rebuild = await rebuildBalances(database, group).catch(withoutRight);
    return {
      text: rebuildText(rebuild, await readNames(database)),
      json: encodeRebuild(rebuild),
      ...(await bookIfAsked(database, options)),
    };
  });
  deliverReport(world, report, options);
  return 0;
}

/** Explains a missing privilege, such as the right to create temporary tables. */
function withoutRight(error: unknown): never {
  if (!(error instanceof Error) || sqlStateOf(error) !== SQL_STATE.notPermitted) throw error;
  throw new CannotRun(
    `${error.message}: a rebuild needs privileges to write balances and to create temporary tables`,
  );
}
