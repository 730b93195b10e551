import type { RaceSchema } from "../../database/schema.ts";
import { findHazards } from "../../sql/hazards.ts";
import { getStatementKind, normalizeSql } from "../../sql/sql-text.ts";
import { isStatement, readScript } from "../../sql/statements.ts";
import { readToken } from "../../sql/tokens.ts";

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

/**
 * Matches the keywords and names that let a query write, lock, inspect other sessions, or read a table without naming
 * it.
 */
const sideEffectPattern =
  /^(?:insert|update|delete|merge|into|share|pg_locks|pg_stat\w*|pg_sequences|pg_prepared_xacts|pg_largeobject\w*|\w+_to_xml\w*)$/;

const sessionOnlyPattern =
  /^(?:begin|start\s+transaction|deallocate|close|unlisten|discard\s+(?:plans|sequences))\b/;

/** The server truncates longer names. */
const nameBytesMax = 63;

const cacheSizeMax = 1000;

/**
 * Returns a visibility classifier for statements on a schema. Before the schema is known, every query is visible. The
 * tables in `constantTables` are treated like system catalogs.
 */
export function createClassifier(
  schema?: RaceSchema,
  constantTables: ReadonlySet<number> = new Set(),
): VisibilityClassifier {
  const relations = [...(schema?.relations ?? [])].flatMap(([oid, { name }]) =>
    constantTables.has(oid) ? [] : (extractNames(name).at(-1) ?? []),
  );
  const functions = schema?.code.functions ?? new Map();
  const schemaNames = new Set([...relations, ...functions.keys()]);
  const classifyQuery = (text: string): Visibility => {
    const names = extractNames(text);
    const isShared = (name: string) =>
      name !== "set_config" && (schemaNames.has(name) || sideEffectPattern.test(name));
    if (schema === undefined || names.some(isShared)) return "always";
    const hazards = findHazards(text, functions);
    if (hazards.has("clock") || hazards.has("start time") || hazards.has("ids")) return "always";
    return names.includes("set_config") ? "setting" : "catalog";
  };
  const cache = new Map<string, readonly Visibility[]>();
  return (text) => {
    const visibilities =
      cache.get(text) ??
      splitStatements(text).map((statement) => getVisibility(statement, classifyQuery));
    if (cache.size >= cacheSizeMax) cache.clear();
    cache.set(text, visibilities);
    return visibilities;
  };
}

/** Splits a text into statements. A text that cannot be split with certainty is returned whole. */
function splitStatements(text: string): readonly string[] {
  if (!text.includes(";") || text.includes("\\")) return [text];
  const { items, problems } = readScript(text);
  return problems.length > 0 ? [text] : items.filter(isStatement).map((item) => item.text);
}

function getVisibility(text: string, classifyQuery: (text: string) => Visibility): Visibility {
  const normalizedSql = normalizeSql(text).replace(/[\s;]+$/, "");
  const kind = getStatementKind(text);
  if (
    /^(?:discard\s+all|select\s+(?:pg_catalog\.)?pg_advisory_unlock_all\(\))$/.test(normalizedSql)
  )
    return "unlock";
  if (kind === "query") return classifyQuery(text);
  if (kind === "release") return "release";
  const isSessionOnly = sessionOnlyPattern.test(normalizedSql) && !normalizedSql.includes(";");
  return kind === "session-only" || normalizedSql === "" || isSessionOnly ? "never" : "always";
}

/** Returns the words and quoted names of a text in lower case, without those in strings and comments. */
function extractNames(text: string): readonly string[] {
  const names: string[] = [];
  for (let offset = 0; offset < text.length; ) {
    const token = readToken(text, offset);
    if (token.kind === "word") names.push(token.text.toLowerCase());
    else if (token.text.startsWith('"')) names.push(token.text.slice(1, -1).toLowerCase());
    offset += token.text.length;
  }
  return names.map((name) =>
    Buffer.from(name)
      .toString("utf8", 0, nameBytesMax)
      .replace(/\uFFFD$/, ""),
  );
}
