import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import * as evenly from "../../index.ts";
import { registerDatabase } from "../../operations/base/result.ts";
import type { Database, SqlParameter } from "../../store/database.ts";
import { createTestShell } from "../shell.ts";

/** The library's functions that take `WriteOptions`. */
export type WriteName =
  | "addPeople"
  | "rename"
  | "leave"
  | "add"
  | "pay"
  | "forgive"
  | "settle"
  | "edit"
  | "remove"
  | "undo";

/** Writes to a ledger, and keeps a line of transcript for each outcome. Without a seed, a write gets a new one. */
export type Writer = {
  readonly lines: string[];
  readonly ledger: evenly.Ledger;
  readonly database: Database;
  readonly write: (
    name: WriteName,
    input: object,
    options?: Partial<evenly.WriteOptions>,
  ) => Promise<void>;
  /** Records the outcome of any other call. */
  readonly observe: (label: string, outcome: Promise<unknown>) => Promise<void>;
  readonly command: (line: string, csv?: string) => Promise<void>;
  readonly sql: (text: string, parameters?: readonly SqlParameter[]) => Promise<unknown>;
};

type Write = (on: evenly.Ledger, input: never, options: evenly.WriteOptions) => Promise<unknown>;

export const START = "2026-10-03T09:00:00.000Z";

export function createWriter(database: Database): Writer {
  const ledger = { close: async () => undefined };
  registerDatabase(ledger, database, { exactNames: false });
  const shell = createTestShell(database);
  const lines: string[] = [];
  const observe: Writer["observe"] = async (label, outcome) => {
    const value = await outcome;
    lines.push(`${label} => ${summarize(value)} ${digest(value)}`);
  };
  return {
    lines,
    ledger,
    database,
    observe,
    write: (name, input, options = {}) => {
      const at = new Date(Date.parse(START) + lines.length * 3_600_000).toISOString();
      const all = { at, seed: `step ${lines.length}`, ...options };
      const write: Write = Reflect.get(evenly, name);
      const label = `${options.preview ? "preview " : ""}${name}`;
      return observe(label, write(ledger, input as never, all));
    },
    command: async (line, csv = "") => {
      // The shell opens `database` whatever the flag's value. Without the flag, it would migrate it as a local ledger.
      const { status, out, err } = await shell.run(`${line} --database ledger`, { csv });
      const text = out || err.trim().split("\n").at(-1);
      await observe(`evenly ${line}`, Promise.resolve({ status, text, err }));
    },
    sql: (text, parameters) =>
      database.transaction("owner", (session) => session.query(text, parameters)),
  };
}

/** Returns a short digest of a value, including the order of its keys. */
export function digest(value: unknown): string {
  const text = JSON.stringify(value, (_key, each) =>
    typeof each === "bigint" ? `${each}n` : each,
  );
  return `#${sha256(text).slice(0, 10)}`;
}

/** Returns the start of an outcome's text, to make the transcript readable. */
function summarize(outcome: unknown): string {
  const { problem, error = problem, value = outcome } = Object(outcome);
  const { text = "", warnings = [] } = Object(value);
  const summary = error === undefined ? text : `${error.code}: ${error.message}`;
  const warningCount = warnings.length === 0 ? "" : ` (warnings: ${warnings.length})`;
  return `${summary.replaceAll(/\s+/g, " ").slice(0, 70).trim()}${warningCount}`;
}
