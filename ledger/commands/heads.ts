import { CannotRunError } from "@receipts/command-line/context.ts";
import type { ChainHead } from "@receipts/formats/ledger/heads.ts";
import { encodeHeads, headsSchema } from "@receipts/formats/ledger/heads.ts";
import { readHeads } from "../audit/heads.ts";
import type { LedgerCommandContext } from "./context.ts";
import { readJson } from "./context.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { emitReport, requireLedger } from "./output.ts";

/**
 * Runs `evenly heads`: prints the head (the last digest) of each group's hash chain, so that the user can store it
 * outside the database.
 */
export async function headsCommand(
  context: LedgerCommandContext,
  options: LedgerOptions & OutputOptions,
): Promise<number> {
  const location = requireLedger(context, options);
  const heads = await withLedger(context, location, readHeads);
  const text = heads.heads
    .map(({ group, sequence, digest }) => `${group} ${sequence} ${digest}\n`)
    .join("");
  emitReport(context, { text, json: encodeHeads(heads) }, options);
  return 0;
}

/** Reads a file that `evenly heads` wrote. */
export function readHeadsFile(context: LedgerCommandContext, path: string): readonly ChainHead[] {
  const decoded = headsSchema.safeParse(readJson(context, path));
  if (decoded.success) return decoded.data.heads;
  const [issue] = decoded.error.issues;
  throw new CannotRunError(
    `${path}: not a valid heads file: /${issue?.path.join("/") ?? ""}: ${issue?.message ?? ""}. Generate one with \`evenly heads --result FILE\``,
  );
}
