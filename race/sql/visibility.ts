import type { Command } from "./command.ts";
import { describeStatement } from "./describe.ts";
import { type FunctionHazards, findHazards } from "./hazards.ts";
import { isStatement, readScript } from "./script.ts";
import { cacheByText } from "./text-cache.ts";
import { nameBytesMax, normalizeSql } from "./tokens.ts";

/**
 * Whether other calls can notice a statement, from the least to the most noticeable:
 * - `never`: it is empty, or only shows or changes the state of its session;
 * - `unlock`: it releases all advisory locks, which matters if the session holds one;
 * - `catalog`: it reads at most the system catalogs, which matters if it takes its transaction's snapshot;
 * - `setting`: it calls `set_config`, whose effect could not be repeated when the scheduler reopens its transaction;
 * - `release`: it releases a savepoint, which matters if its transaction has run a scheduled step;
 * - `always`: any other statement.
 */
type Visibility = "never" | "unlock" | "catalog" | "setting" | "release" | "always";

/** Returns the visibility of each statement in a text. */
export type VisibilityClassifier = (text: string) => readonly Visibility[];

/** The relations of a schema by oid, and its functions. */
type SchemaNames = {
  readonly relations: ReadonlyMap<number, { readonly name: string }>;
  readonly code: { readonly functions: FunctionHazards };
};

/**
 * Matches the keywords and names that let a query write, lock, inspect other sessions, or read a table without naming
 * it.
 */
const sideEffectPattern =
  /^(?:insert|update|delete|merge|into|share|pg_locks|pg_stat\w*|pg_sequences|pg_prepared_xacts|pg_largeobject\w*|\w+_to_xml\w*)$/;

/** The other commands that affect only their own session. */
const localCommands: Command[] = ["empty", "begin", "deallocate", "close", "unlisten", "discard"];

const unlockPattern = /^select\s+(?:pg_catalog\.)?pg_advisory_unlock_all\(\)[\s;]*$/;

/**
 * Returns a visibility classifier for statements on a schema. Before the schema is known, every query is visible. The
 * tables in `constantTables` are treated like system catalogs.
 */
export function createClassifier(
  schema?: SchemaNames,
  constantTables: ReadonlySet<number> = new Set(),
): VisibilityClassifier {
  const relations = [...(schema?.relations ?? [])].flatMap(([oid, { name }]) =>
    constantTables.has(oid) ? [] : (readServerNames(name).at(-1) ?? []),
  );
  const functions = schema?.code.functions ?? new Map();
  const schemaNames = new Set([...relations, ...functions.keys()]);
  const classifyQuery = (text: string): Visibility => {
    const names = readServerNames(text);
    const isShared = (name: string) =>
      name !== "set_config" && (schemaNames.has(name) || sideEffectPattern.test(name));
    // A name with Unicode escapes may be that of any table.
    if (schema === undefined || names.some(isShared) || /\bu&"/i.test(text)) return "always";
    const hazards = findHazards(text, functions);
    if (hazards.has("clock") || hazards.has("start time") || hazards.has("ids")) return "always";
    return names.includes("set_config") ? "setting" : "catalog";
  };
  return cacheByText((text) =>
    splitIfCertain(text).map((statement) => getVisibility(statement, classifyQuery)),
  );
}

/** Splits a text into statements. A text that cannot be split with certainty is returned whole. */
function splitIfCertain(text: string): readonly string[] {
  if (!text.includes(";") || text.includes("\\")) return [text];
  const { items, problems } = readScript(text);
  return problems.length > 0 ? [text] : items.filter(isStatement).map((item) => item.text);
}

function getVisibility(text: string, classifyQuery: (text: string) => Visibility): Visibility {
  const { kind, command } = describeStatement(text);
  if (command === "discard all" || unlockPattern.test(normalizeSql(text))) return "unlock";
  if (kind === "query") return classifyQuery(text);
  if (kind === "release") return "release";
  return kind === "session-only" || localCommands.includes(command) ? "never" : "always";
}

/** Returns the names in a text, truncated as the server does. */
function readServerNames(text: string): readonly string[] {
  return describeStatement(text).names.map((name) =>
    Buffer.from(name)
      .toString("utf8", 0, nameBytesMax)
      .replace(/\uFFFD$/, ""),
  );
}
