import { isStatement, readScript } from "../file/statements.ts";
import { tokenAt } from "../file/tokens.ts";
import { hazardsIn } from "../run/hazards.ts";
import type { Schema } from "../run/schema.ts";
import { bareText, kindOf } from "../run/sql-text.ts";

/**
 * Whether other calls can notice a statement, from the least to the most noticeable:
 * - `never`: it is empty, or only shows or changes the state of its session;
 * - `unlock`: it releases all advisory locks, which matters if the session holds one;
 * - `catalog`: it reads at most the system catalogs, which matters if it takes its transaction's snapshot;
 * - `setting`: it calls `set_config`, whose effect could not be repeated when its transaction is reopened;
 * - `release`: it releases a savepoint, which matters if its transaction has taken a turn;
 * - `always`.
 */
type Visibility = "never" | "unlock" | "catalog" | "setting" | "release" | "always";

/** Returns the visibility of each statement in a text. */
export type Classify = (text: string) => readonly Visibility[];

/** Words with which a query can write, lock, or see other sessions or the rows of an unnamed table. */
const effects =
  /^(?:insert|update|delete|merge|into|share|pg_locks|pg_stat\w*|pg_sequences|pg_prepared_xacts|pg_largeobject\w*|\w+_to_xml\w*)$/;

const sessionOnly =
  /^(?:begin|start\s+transaction|deallocate|close|unlisten|discard\s+(?:plans|sequences))\b/;

/** The server truncates longer names. */
const nameBytesMax = 63;

const cachedMax = 1000;

/**
 * Returns a classifier for the statements on a schema. Before the schema is known, every query is visible.
 * The tables in `constant` count as catalogs.
 */
export function classifierOf(schema?: Schema, constant: ReadonlySet<number> = new Set()): Classify {
  const relations = [...(schema?.relations ?? [])].flatMap(([oid, { name }]) =>
    constant.has(oid) ? [] : (namesIn(name).at(-1) ?? []),
  );
  const functions = schema?.code.functions ?? new Map();
  const known = new Set([...relations, ...functions.keys()]);
  const ofQuery = (text: string): Visibility => {
    const names = namesIn(text);
    const isShared = (name: string) =>
      name !== "set_config" && (known.has(name) || effects.test(name));
    if (schema === undefined || names.some(isShared)) return "always";
    const hazards = hazardsIn(text, functions);
    if (hazards.has("clock") || hazards.has("start time") || hazards.has("ids")) return "always";
    return names.includes("set_config") ? "setting" : "catalog";
  };
  const cache = new Map<string, readonly Visibility[]>();
  return (text) => {
    const found = cache.get(text) ?? statementsIn(text).map((each) => visibilityOf(each, ofQuery));
    if (cache.size >= cachedMax) cache.clear();
    cache.set(text, found);
    return found;
  };
}

/** Splits a text. One that cannot be split with certainty stays whole. */
function statementsIn(text: string): readonly string[] {
  if (!text.includes(";") || text.includes("\\")) return [text];
  const { items, problems } = readScript(text);
  return problems.length > 0 ? [text] : items.filter(isStatement).map((item) => item.text);
}

function visibilityOf(text: string, ofQuery: (text: string) => Visibility): Visibility {
  const bare = bareText(text).replace(/[\s;]+$/, "");
  const kind = kindOf(text);
  if (/^(?:discard\s+all|select\s+(?:pg_catalog\.)?pg_advisory_unlock_all\(\))$/.test(bare))
    return "unlock";
  if (kind === "query") return ofQuery(text);
  if (kind === "release") return "release";
  const isOwn = sessionOnly.test(bare) && !bare.includes(";");
  return kind === "quiet" || bare === "" || isOwn ? "never" : "always";
}

/** Returns the words and quoted names of a text in lower case, without those in strings and comments. */
function namesIn(text: string): readonly string[] {
  const names: string[] = [];
  for (let at = 0; at < text.length; ) {
    const token = tokenAt(text, at);
    if (token.kind === "word") names.push(token.text.toLowerCase());
    else if (token.text.startsWith('"')) names.push(token.text.slice(1, -1).toLowerCase());
    at += token.text.length;
  }
  return names.map((name) =>
    Buffer.from(name)
      .toString("utf8", 0, nameBytesMax)
      .replace(/\uFFFD$/, ""),
  );
}
