import type { Command } from "@receipts/command-line/command-table.ts";
import type { CommandContext as CommandWorld } from "@receipts/command-line/context.ts";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import type { SnapshotStep } from "@receipts/formats/ledger/snapshot.ts";
import type { IdsAndClock } from "../journal/ids-and-clock.ts";
import type { Database } from "../store/database.ts";
import type { LocationFlags, OpenMode } from "./open-location.ts";

/** The services that an `evenly` command needs besides files and a terminal. */
export type LedgerServices = {
  /** Opens a database. A missing directory is created only in the `create` mode. */
  readonly open: (location: LocationFlags, mode: OpenMode) => Promise<Database>;
  /** Waits for the given time and returns true. Returns false early if the process is asked to exit. */
  readonly pause: (milliseconds: number) => Promise<boolean>;
  /** The clock and the id generator. */
  readonly idsAndClock: IdsAndClock;
  /** The commands that a command file can have. They open ledgers, so the code that opens one cannot import them. */
  readonly fileCommands: readonly Command<LedgerServices>[];
  /** Absent in the browser, which has neither a default directory nor a terminal. */
  readonly user?: ShellUser | undefined;
};

/** The user who runs the program in a shell. */
export type ShellUser = {
  /** The server that `EVENLY_DATABASE` names. It takes the place of the default directory. */
  readonly defaultServer?: LocationFlags | undefined;
  /** Returns the default ledger directory, and whether it contains a ledger or a file has replaced it. */
  readonly getDefaultDirectory: () => { readonly path: string; readonly hasLedger: boolean };
  /** Returns the local date. */
  readonly today: () => string;
  /** Returns the user's answer, or undefined without a terminal. */
  readonly ask: (question: string) => Promise<string | undefined>;
};

/** The command's access to the outside world: files, the terminal, databases and the clock. */
export type LedgerCommandContext = CommandWorld & LedgerServices;

/** The lines of a command file that appended journals, by the id of their group. */
export type StepsByGroup = ReadonlyMap<string, SnapshotStep[]>;

/** Reads a text file. Throws `CannotRunError` on failure. */
export function readText({ files }: LedgerCommandContext, path: string): string {
  const result = files.read(path);
  if (!result.ok) throw new CannotRunError(`cannot read ${path}: ${result.error}`);
  return result.value;
}

/** Reads a JSON file. Throws `CannotRunError` with the position of a syntax error. */
export function readJson(context: LedgerCommandContext, path: string): unknown {
  const result = readPlainJson(readText(context, path));
  if (result.ok) return result.value;
  const { line, column, message } = result.error;
  throw new CannotRunError(`${path}:${line}:${column}: invalid JSON: ${message}`);
}
