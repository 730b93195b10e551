import { CannotRun } from "@receipts/command-line/world.ts";
import type { Head } from "@receipts/formats/heads.ts";
import { encodeHeads, headsSchema } from "@receipts/formats/heads.ts";
import { readPlainJson } from "@receipts/formats/plain-json.ts";
import { readHeads } from "../audit/heads.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { deliverReport, requireLedger } from "./output.ts";
import type { World } from "./world.ts";
import { readText } from "./world.ts";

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
  const read = readPlainJson(readText(world, path));
  if (!read.ok) {
    const { line, column, message } = read.problem;
    throw new CannotRun(`${path}:${line}:${column}: this is no JSON: ${message}`);
  }
  const decoded = headsSchema.safeParse(read.value);
  if (decoded.success) return decoded.data.heads;
  const [issue] = decoded.error.issues;
  throw new CannotRun(
    `${path}: not the heads of a ledger: /${issue?.path.join("/") ?? ""}: ${issue?.message ?? ""}. Write them with \`evenly heads --result FILE\``,
  );
}
