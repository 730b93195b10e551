// Some libraries send `create table if not exists` before each write. If the object exists, that changes nothing.

import { isBlank, type SqlToken } from "@receipts/postgres/sql-tokens.ts";
import { readTokens, toName } from "./tokens.ts";

/** The objects after the setup. Each is its kind and the parts of its name, with or without the schema, joined by NUL. */
export type ExistingObjects = ReadonlySet<string>;

const creationPattern =
  /^create (?:unlogged |unique )?(table|index|sequence|schema|extension) if not exists(?= )/;

/**
 * Removes each `create … if not exists` of an existing object from a text. An unqualified name counts in any schema. If the
 * session's `search_path` leads to another one, the object is created, and the next reset leaves the race undecided.
 */
export function omitRedundantCreations(text: string, existing: ExistingObjects): string {
  const statements: SqlToken[][] = [[]];
  for (const token of readTokens(text)) {
    statements.at(-1)?.push(token);
    if (token.text === ";") statements.push([]);
  }
  const kept = statements.filter((tokens) => !existing.has(readCreatedObject(tokens) ?? ""));
  return kept.flatMap((tokens) => tokens.map((token) => token.text)).join("");
}

function readCreatedObject(statement: readonly SqlToken[]): string | undefined {
  const tokens = statement.filter((token) => !isBlank(token));
  const [start, kind] =
    creationPattern.exec(tokens.map(({ text }) => text.toLowerCase()).join(" ")) ?? [];
  if (start === undefined) return undefined;
  const [first, dot, second] = tokens.slice(start.split(" ").length);
  const path = dot?.text === "." ? [first, second] : [first];
  return [kind, ...path.map(foldName)].join("\0");
}

/** Returns a name as the catalog has it. In UTF-8, PostgreSQL folds only ASCII letters. */
function foldName(token: SqlToken | undefined): string | undefined {
  return token?.kind === "word"
    ? token.text.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    : toName(token);
}
