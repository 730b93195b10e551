import { CannotRun } from "@receipts/command-line/world.ts";
import type { Head } from "@receipts/formats/ledger/heads.ts";
import { encodeHeads, headsSchema } from "@receipts/formats/ledger/heads.ts";
import { readHeads } from "../audit/heads.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { deliverReport, requireLedger } from "./output.ts";
import type { World } from "./world.ts";
import { readJson } from "./world.ts";

/** `evenly heads`: prints the end of each group's chain, to be stored outside this database. */
export async function headsCommand(
  world: World,
  options: LedgerOptions & OutputOptions,
): Promise<number> {
  const place = requireLedger(world, options);
  const heads = await withLedger(world, place, readHeads);
  const text = heads.heads
    .map(({ group, sequence, digest }) => `${group} ${sequence} ${digest}\n`)
    .join("");
  deliverReport(world, { text, json: encodeHeads(heads) }, options);
  return 0;
}

/** Reads a file that `evenly heads` wrote. */
export function keptHeads(world: World, path: string): readonly Head[] {
  const decoded = headsSchema.safeParse(readJson(world, path));
  if (decoded.success) return decoded.data.heads;
  const [issue] = decoded.error.issues;
  throw new CannotRun(
    `${path}: not a valid heads file: /${issue?.path.join("/") ?? ""}: ${issue?.message ?? ""}. Generate one with \`evenly heads --result FILE\``,
  );
}
