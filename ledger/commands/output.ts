import { CannotRun } from "@receipts/command-line/world.ts";
import { encodeBook } from "@receipts/formats/ledger/book.ts";
import { readBook } from "../reads/book.ts";
import type { Database } from "../store/database.ts";
import type { Result } from "../types.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import type { LocationFlags } from "./open-place.ts";
import type { World } from "./world.ts";

export type OutputOptions = {
  readonly format: "text" | "json";
  readonly result?: string | undefined;
  readonly book?: string | undefined;
};

/** A command's result as text and as JSON, with the whole book if requested. */
export type Report = {
  readonly text: string;
  readonly json: string;
  readonly book?: string;
};

/** Prints a report and writes the files that were asked for. Nothing is written before this. */
export function deliverReport(world: World, report: Report, options: OutputOptions): void {
  world.write([
    { path: options.book, text: report.book ?? "" },
    { path: options.result, text: report.json },
  ]);
  world.out(options.format === "json" ? report.json : report.text);
}

/** Writes text to a file, or to standard output if no path is given. */
export function printOrWrite(world: World, text: string, path: string | undefined): void {
  if (path === undefined) world.out(text);
  else world.write([{ path, text }]);
}

/** Returns the text of the book, if one was asked for. */
export async function bookIfAsked(
  database: Database,
  { book }: OutputOptions,
): Promise<{ readonly book?: string }> {
  return book === undefined ? {} : { book: encodeBook(await readBook(database)) };
}

/** Returns the stored ledger that the flags name, or else the user's default folder. */
export function requirePlace(world: World, { database, data }: LocationFlags): LocationFlags {
  if (database !== undefined || data !== undefined) return { database, data };
  return ownLedger(world, "no ledger specified: pass --database URL or --data FOLDER");
}

/** Like `requirePlace`, but also accepts a ledger in memory made by `--events`. */
export function requireLedger(world: World, options: LedgerOptions): LedgerOptions {
  const { database, data, events } = options;
  if (database !== undefined || data !== undefined || events !== undefined) return options;
  const nowhere = "no ledger specified: pass --database URL, --data FOLDER or --events FILE";
  return { ...options, ...ownLedger(world, nowhere) };
}

/** Returns the user's default folder. Throws on a page, or if the folder holds no ledger yet. */
function ownLedger({ person }: World, nowhere: string): LocationFlags {
  const own = person?.ownFolder();
  if (own?.hasLedger === true) return { data: own.path };
  const first =
    own === undefined ? "" : `. \`evenly group add Trip Asha Jonas\` creates one in ${own.path}`;
  throw new CannotRun(`${nowhere}${first}`);
}

/** Unwraps a result, or ends the command with the problem's message. */
export function orCannotRun<Value>(result: Result<Value>): Value {
  if (result.ok) return result.value;
  throw new CannotRun(result.problem.message);
}
