// Plans the pauses of the function pass, and finds the functions that a race has run.

import { listCalls, readCodeStatements, readCodeTokens } from "../sql/code-statements.ts";
import { addBodyPauses } from "../sql/pause-points.ts";
import { mayWrite, type SharedNames, usesSharedState } from "../sql/shared-access.ts";

export type StoredFunction = {
  readonly oid: number;
  readonly name: string;
  readonly language: string;
  readonly volatile: boolean;
  readonly body: string;
  /** Whether the catalog has the body as a text, which that of `begin atomic` or an aggregate is not. */
  readonly hasSource: boolean;
  readonly isProcedure: boolean;
  readonly hasOutArguments: boolean;
};

/** Code that belongs to a relation, such as a trigger, or that any statement may run. */
export type AttachedCode = {
  readonly place: string;
  /** The relation's name in lower case. */
  readonly relation: string | null;
  readonly source: string | null;
};

export type PausePoint = {
  /** The function's name, or `undefined` for a client's text. */
  readonly owner: string | undefined;
  readonly statement: string;
};

export type PausableCode = {
  readonly sharedNames: SharedNames;
  /** The pauses of all functions. A pause is identified by its index. */
  readonly points: readonly PausePoint[];
  readonly bodies: readonly {
    readonly oid: number;
    readonly original: string;
    readonly paused: string;
  }[];
  /** The volatile functions between whose queries another call can act. The value is true if every query has a pause. */
  readonly functions: ReadonlyMap<string, boolean>;
  /** Lists those of them that may have run, given the calls' texts and the names of the tables that have changed. */
  readonly listReached: (texts: Iterable<string>, changed: Iterable<string>) => readonly string[];
};

export const pauseSchema = "yichus_pause";

export function formatPauseCall(point: number): string {
  return `${pauseSchema}.here(${point})`;
}

export function planPauses(
  stored: readonly StoredFunction[],
  attached: readonly AttachedCode[],
  relations: ReadonlySet<string>,
): PausableCode {
  const { querying, sharedNames } = classifyFunctions(stored, relations);
  const points: PausePoint[] = [];
  const functions = new Map<string, boolean>();
  const bodies = querying.flatMap((row) => {
    const { oid, name, body, language, isProcedure } = row;
    const record = (isComplete: boolean) =>
      functions.set(name, isComplete && functions.get(name) !== false);
    if (!isPausable(row)) {
      if (row.volatile) record(false);
      return [];
    }
    // The last statement of a SQL procedure supplies its OUT arguments.
    const pausesAtEnd = isProcedure && !(language === "sql" && row.hasOutArguments);
    const pause = (statement: string) =>
      formatPauseCall(points.push({ owner: name, statement }) - 1);
    const { text, isComplete } = addBodyPauses({ body, language, pausesAtEnd }, sharedNames, pause);
    if (text !== body || !isComplete) record(isComplete && pausesAtEnd === isProcedure);
    return text === body ? [] : { oid, original: body, paused: text };
  });
  const listReached: PausableCode["listReached"] = (texts, changed) =>
    functions.size === 0
      ? []
      : [...findReached(stored, attached, texts, changed)].filter((name) => functions.has(name));
  return { sharedNames, points, bodies, functions, listReached };
}

function isPausable(row: StoredFunction): boolean {
  return row.volatile && row.hasSource && isReadable(row);
}

function isReadable({ language }: StoredFunction): boolean {
  return language === "sql" || language === "plpgsql";
}

/** Finds the functions that use shared state. One that only draws a number from a sequence is a part of its caller's statement. */
function classifyFunctions(stored: readonly StoredFunction[], relations: ReadonlySet<string>) {
  const readable = stored.filter(isReadable).map((row) => {
    const statements = readCodeStatements(row.body, row.language === "plpgsql");
    return { row, statements, calls: statements.flatMap(({ tokens }) => listCalls(tokens)) };
  });
  const querying = new Set(
    stored.filter((row) => !isReadable(row) && foreignQueryPattern.test(row.body)),
  );
  const drawing = new Set(["nextval"]);
  for (let count = -1; count !== querying.size + drawing.size;) {
    count = querying.size + drawing.size;
    const names = { relations, functions: new Set([...querying].map(({ name }) => name)) };
    for (const { row, statements, calls } of readable) {
      const drawCount = calls.filter((name) => drawing.has(name)).length;
      if (drawCount > 1 || statements.some((each) => usesSharedState(each, names)))
        querying.add(row);
      else if (drawCount > 0) drawing.add(row.name);
    }
  }
  const unpaused = [...querying].filter((row) => !isPausable(row)).map(({ name }) => name);
  return {
    querying: stored.filter((row) => querying.has(row)),
    sharedNames: { relations, functions: new Set([...unpaused, ...drawing]) },
  };
}

/** Matches a query in a language such as PL/Python. */
const foreignQueryPattern = /\b(?:select|insert|update|delete|merge|execute|call)\b/i;

/** Follows calls, triggers, defaults, views and policies, and returns the names of the functions. */
function findReached(
  stored: readonly StoredFunction[],
  attached: readonly AttachedCode[],
  texts: Iterable<string>,
  changed: Iterable<string>,
): ReadonlySet<string> {
  const listAttached = (place: string, names: ReadonlySet<string | null>) =>
    attached.flatMap(
      (code) => (code.place === place && names.has(code.relation) && code.source) || [],
    );
  const sources = new Set([
    ...texts,
    ...attached.flatMap(({ place, source }) => (place === "always" && source ? `${source}()` : [])),
    ...listAttached("write", new Set(changed)),
  ]);
  const called = new Set<string>();
  for (const source of sources) {
    const tokens = readCodeTokens(source);
    const calls = listCalls(tokens);
    const names = new Set(tokens.flatMap(({ name }) => name ?? []));
    const runsStrings = names.has("do") || (names.has("execute") && !names.has("trigger"));
    const found = [
      ...stored.flatMap(({ name, body }) => (calls.includes(name) ? body : [])),
      ...listAttached("read", names),
      ...(mayWrite(names) ? listAttached("write", names) : []),
      ...(runsStrings ? tokens.flatMap(({ text }) => stringPattern.exec(text)?.[2] ?? []) : []),
    ];
    for (const name of calls) called.add(name);
    for (const each of found) sources.add(each);
  }
  return called;
}

const stringPattern = /^[eE]?('|\$[^$]*\$)(.*)\1$/s;
