import type { ValueCheck } from "@receipts/formats/options.ts";
import type {
  BackupOptions,
  BackupResult,
  RestoreOptions,
  RestoreResult,
} from "../backup/types.ts";
import {
  apiFailure,
  catchServerErrors,
  toPublicResult,
  withLedgerDatabase,
} from "../operations/base/result.ts";
import type { Ledger, LedgerLocation, Result } from "../types.ts";
import { openDatabase } from "./open.ts";
import { checkArgument, checkLocation, optionalBoolean } from "./options.ts";

// `../backup/` is loaded on demand, because it needs Node.

const file: ValueCheck = (value) => (typeof value === "string" && value !== "") || "a file path";
const progress: ValueCheck = (value) =>
  value === undefined || typeof value === "function" || "a function";

/**
 * Writes the whole ledger to a file, from one snapshot. If the result has `findings`, the ledger is damaged, and
 * `restore` will reject the file unless it can rebuild the wrong balances or missing events.
 *
 *     const { findings } = orThrow(await backup(ledger, { file: "trip.backup" }));
 */
export function backup(ledger: Ledger, options: BackupOptions): Promise<Result<BackupResult>> {
  return withLedgerDatabase(ledger, async (database) => {
    const invalid = checkArgument("backup", options, {
      file,
      overwrite: optionalBoolean,
      progress,
    });
    return invalid ?? (await import("../backup/back-up.ts")).backUpLedger(database, options);
  });
}

/**
 * Loads a backup into a new or empty ledger, as its owner, and verifies it. Wrong balances are rebuilt from the
 * postings. A failed restore changes no data.
 *
 *     orThrow(await restore({ server: "postgres://books@db.example/ledger" }, { file: "trip.backup" }));
 */
export async function restore(
  location: Exclude<LedgerLocation, { readonly memory: true }>,
  options: RestoreOptions,
): Promise<Result<RestoreResult>> {
  const invalid =
    checkLocation("restore", location) ?? checkArgument("restore", options, { file, progress });
  if (invalid !== undefined) return toPublicResult(invalid);
  if ("memory" in location) {
    return toPublicResult(
      apiFailure(
        "shape",
        "evenly restore: a ledger in memory would be lost at once. Set server or folder.",
      ),
    );
  }
  const { checkBackup, restoreLedger } = await import("../backup/restore.ts");
  const checked = await checkBackup(options);
  if (!checked.ok) return toPublicResult(checked);
  const opened = await openDatabase(location, "create");
  if (!opened.ok) return toPublicResult(opened);
  try {
    return toPublicResult(
      await catchServerErrors(location, () => restoreLedger(opened.value, checked.value, options)),
    );
  } finally {
    await opened.value.close();
  }
}
