// Adds a pause before each statement of a function or a query text that uses shared state. A pause adds no line, and
// changes neither `found` nor `row_count`.

import { type CodeStatement, readCodeStatements } from "./code-statements.ts";
import { type SharedNames, usesSharedState } from "./shared-access.ts";

/** Registers a pause before a statement, and returns the call of a function that waits there and then returns false. */
export type PauseFactory = (statement: string) => string;

export type PausedCode = {
  readonly text: string;
  /** Whether every query has a pause. */
  readonly isComplete: boolean;
};

export type PausedText = PausedCode & {
  /** The indexes of the added statements, whose results the client must not get. */
  readonly addedIndexes: readonly number[];
};

export type CodeBody = {
  readonly body: string;
  readonly language: string;
  /** Whether its end may commit, as that of a procedure does. It then gets a pause too. */
  readonly pausesAtEnd: boolean;
};

type Insertion = readonly [offset: number, text: string];

/** Returns the body of a SQL or PL/pgSQL function with pauses. */
export function addBodyPauses(code: CodeBody, names: SharedNames, pause: PauseFactory): PausedCode {
  if (code.language === "plpgsql") return addProceduralPauses(code, names, pause);
  const insertions = readCodeStatements(code.body, false)
    .filter((statement) => usesSharedState(statement, names))
    .map(({ offset, text }): Insertion => [offset, `select ${pause(text)}; `]);
  const end = code.pausesAtEnd ? `\n; select ${pause("end")}` : "";
  return { text: insertAll(code.body, insertions) + end, isComplete: true };
}

/** Returns a client's text with pauses between its statements, and inside its `do` blocks. */
export function addTextPauses(text: string, names: SharedNames, pause: PauseFactory): PausedText {
  const statements = readCodeStatements(text, false);
  if (statements.some(hasUnknownEnd)) return { text, addedIndexes: [], isComplete: false };
  const insertions: Insertion[] = [];
  const addedIndexes: number[] = [];
  let isComplete = true;
  for (const [index, statement] of statements.entries()) {
    const { opening, offset } = statement;
    const earlier = statements.slice(0, index).map((each) => each.opening);
    const isShared = opening === "end" || usesSharedState(statement, names);
    if (opening === "do") {
      const block = addBlockPauses(statement, names, pause);
      insertions.push(...block.insertions);
      isComplete &&= block.isComplete;
    } else if (isShared && opening !== "rollback" && !earlier.every(isPreamble)) {
      // A pause takes the transaction's snapshot. A lock must precede that, and a new transaction would miss later commits.
      const lastEnd = earlier.findLastIndex((word) => /^(?:commit|end|rollback|abort)$/.test(word));
      const isTooEarly =
        opening === "lock" &&
        earlier.slice(lastEnd + 1).every((word) => word === "lock" || isPreamble(word));
      isComplete &&= !isTooEarly && lastEnd < 0;
      if (isTooEarly) continue;
      addedIndexes.push(index + addedIndexes.length);
      insertions.push([offset, `do $$ begin perform ${pause(statement.text)}; end $$; `]);
    }
  }
  return { text: insertAll(text, insertions), addedIndexes, isComplete };
}

/** Returns whether a statement with this first word takes neither a snapshot nor a lock. */
function isPreamble(opening: string): boolean {
  return /^(?:begin|start|set|reset|show|savepoint)$/.test(opening);
}

/** Returns whether a semicolon may fail to end a statement, or data may follow it. */
function hasUnknownEnd({ opening, tokens }: CodeStatement): boolean {
  return (
    opening === "copy" || tokens.some(({ word }) => word === "atomic" || /^'.*\\'/s.test(word))
  );
}

/** Finds the pauses of a `do` block, if it is dollar-quoted PL/pgSQL. */
function addBlockPauses({ tokens }: CodeStatement, names: SharedNames, pause: PauseFactory) {
  const quoted = tokens.find(({ text }) => text.startsWith("$"));
  const isPlain = tokens.every(
    (token) => token === quoted || /^(?:do|language|'?plpgsql'?)$/.test(token.word),
  );
  if (quoted === undefined || !isPlain) return { insertions: [], isComplete: false };
  const tagLength = quoted.text.indexOf("$", 1) + 1;
  const body = quoted.text.slice(tagLength, -tagLength);
  const { insertions, isComplete } = findProceduralPauses(body, true, names, pause);
  const start = quoted.offset + tagLength;
  return { insertions: insertions.map(([at, text]): Insertion => [start + at, text]), isComplete };
}

function addProceduralPauses(
  { body, pausesAtEnd }: CodeBody,
  names: SharedNames,
  pause: PauseFactory,
): PausedCode {
  const { insertions, isComplete } = findProceduralPauses(body, pausesAtEnd, names, pause);
  return { text: insertAll(body, insertions), isComplete };
}

function findProceduralPauses(
  body: string,
  pausesAtEnd: boolean,
  names: SharedNames,
  pause: PauseFactory,
) {
  const statements = readCodeStatements(body, true);
  const cursors = new Set(statements.filter(declaresCursor).map(({ tokens }) => tokens[0]?.name));
  const isShared = (statement: CodeStatement) =>
    !declaresCursor(statement) &&
    (usesSharedState(statement, names) ||
      (statement.opening === "for" &&
        statement.tokens.some(({ name }) => cursors.has(name ?? ""))));
  const repeated = findRepeatedConditions(statements, isShared);
  let isDeclaring = false;
  const insertions = statements.flatMap((statement): readonly Insertion[] => {
    const { opening, offset, text } = statement;
    if (opening === "declare" || opening === "begin") isDeclaring = opening === "declare";
    const isExit = /^(?:return|exception)$/.test(opening) || statement === statements.at(-1);
    const exit = pausesAtEnd && isExit ? "end" : undefined;
    const next = isShared(statement) ? text : (repeated.get(statement) ?? exit);
    if (next === undefined || opening === "when") return [];
    return [[offset, formatPause(pause(next), statement, isDeclaring)]];
  });
  const isComplete = !statements.some((each) => isShared(each) && hasUnpausedQuery(each));
  return { insertions, isComplete };
}

/** Returns the PL/pgSQL that evaluates a pause, in the form that can precede a statement. */
function formatPause(
  call: string,
  { opening, offset }: CodeStatement,
  isDeclaration: boolean,
): string {
  if (isDeclaration) return `yichus_${offset} boolean := ${call}; `;
  return /^else?if$/.test(opening) ? `elsif ${call} then ` : `if ${call} then end if; `;
}

/** Maps each `end loop` and `continue` of a `while` with a query to that loop's head, which runs next. */
function findRepeatedConditions(
  statements: readonly CodeStatement[],
  isShared: (statement: CodeStatement) => boolean,
): ReadonlyMap<CodeStatement, string | undefined> {
  const repeated = new Map<CodeStatement, string | undefined>();
  const openLoops: (string | undefined)[] = [];
  for (const statement of statements) {
    const { opening, tokens, text } = statement;
    if (/^(?:loop|for|foreach|while)$/.test(opening))
      openLoops.push(opening === "while" && isShared(statement) ? text : undefined);
    if (opening === "end" && tokens[1]?.word === "loop") repeated.set(statement, openLoops.pop());
    if (opening === "continue") repeated.set(statement, openLoops.findLast(Boolean));
  }
  return repeated;
}

function declaresCursor({ tokens }: CodeStatement): boolean {
  const words = tokens.slice(1, 4).map(({ word }) => word);
  return /^(?:no )?(?:scroll )?cursor\b/.test(words.join(" "));
}

/** Returns whether a statement is a later branch of `case`, or runs a text with statements of its own. */
function hasUnpausedQuery({ opening, tokens }: CodeStatement): boolean {
  if (opening === "when" || opening === "do") return true;
  return opening === "execute" && tokens.some(({ text }) => /;\s*\w/.test(text));
}

/** Inserts texts, which are in the order of their offsets. */
function insertAll(code: string, insertions: readonly Insertion[]): string {
  const parts = insertions.map(
    ([offset, text], index) => code.slice(insertions[index - 1]?.[0] ?? 0, offset) + text,
  );
  return parts.join("") + code.slice(insertions.at(-1)?.[0] ?? 0);
}
