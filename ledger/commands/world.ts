import type { World as CommandWorld } from "@receipts/command-line/world.ts";
import { CannotRun } from "@receipts/command-line/world.ts";
import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import type { Stamps } from "../journal/stamps.ts";
import type { Database } from "../store/database.ts";
import type { LocationFlags, Use } from "./open-place.ts";

/** What a command of `evenly` needs besides files and a terminal. */
export type LedgerNeeds = {
  /** Opens a database. Only `make` creates a missing folder. */
  readonly open: (place: LocationFlags, use: Use) => Promise<Database>;
  /** Waits, and returns false early if the process is asked to end. */
  readonly pause: (milliseconds: number) => Promise<boolean>;
  /** The machine's clock and randomness. */
  readonly stamps: Stamps;
  /** Absent on a page, which has neither a default folder nor a terminal. */
  readonly person?: Person | undefined;
};

/** The user who runs the program in a shell. */
export type Person = {
  /** Returns the default ledger folder, and whether it holds a ledger. */
  readonly ownFolder: () => { readonly path: string; readonly hasLedger: boolean };
  /** Returns the local date. */
  readonly today: () => string;
  /** Returns the user's answer, or undefined without a terminal. */
  readonly ask: (question: string) => Promise<string | undefined>;
};

/** Everything outside the program that a command may use. */
export type World = CommandWorld & LedgerNeeds;

/** Reads a text file. Throws `CannotRun` on failure. */
export function readText({ files }: World, path: string): string {
  const read = files.read(path);
  if (!read.ok) throw new CannotRun(`cannot read ${path}: ${read.why}`);
  return read.text;
}

/** Reads a JSON file. Throws `CannotRun` with the position of a syntax error. */
export function readJson(world: World, path: string): unknown {
  const read = readPlainJson(readText(world, path));
  if (read.ok) return read.value;
  const { line, column, message } = read.problem;
  throw new CannotRun(`${path}:${line}:${column}: invalid JSON: ${message}`);
}
