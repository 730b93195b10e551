import type { PhaseResult } from "../tree/phase.ts";
import type { Problem } from "../tree/problem.ts";
import type { Source } from "../tree/source.ts";
import type { Exposes, Import, PackageSyntax, Statement } from "../tree/syntax.ts";
import { readBlockStatements } from "./block.ts";
import { type Cursor, createCursor } from "./cursor.ts";
import { readExpression } from "./expression.ts";
import {
  isExportAhead,
  isExposesAhead,
  isImportAhead,
  readExport,
  readExposes,
  readImport,
  readPackageLine,
} from "./header.ts";
import { failStatementIndent, findCodeLineFrom, findNextCodeLine } from "./layout.ts";
import { readWithRecovery } from "./recovery.ts";
import { readStatement } from "./statement.ts";

/** The maximum length of a source file, in UTF-16 code units. */
export const sourceLengthMax = 2 ** 20;

/**
 * Parses one file as written: no names are resolved and nothing is rewritten, except that operator chains become
 * calls. Returns the tree, or all problems in source order.
 */
export function parse(source: Source): PhaseResult<PackageSyntax> {
  const { path, text } = source;
  if (text.length > sourceLengthMax) return { ok: false, problems: [createTooLongProblem(source)] };
  const cursor = createCursor(text, { expression: readExpression, block: readBlockStatements });
  const problems: Problem[] = [];
  const read = <Result>(readOne: (cursor: Cursor) => Result): Result | undefined =>
    readWithRecovery(cursor, path, problems, () => readOne(cursor));

  moveToFirstLine(cursor);
  const firstLine = cursor.offset;
  const name = read(readPackageLine);
  // If the package line is missing, parse the first line again as an import or a statement.
  if (name === undefined && /^(?!package)[a-z]/.test(text.slice(firstLine)))
    cursor.offset = firstLine;
  const imports: Import[] = [];
  while (moveToStatement(cursor, read) && isImportAhead(cursor))
    pushIfDefined(imports, read(readImport));
  const exports = isExportAhead(cursor) ? read(readExport) : undefined;
  const exposes: Exposes[] = [];
  while (moveToStatement(cursor, read) && isExposesAhead(cursor))
    pushIfDefined(exposes, read(readExposes));
  const statements: Statement[] = [];
  while (moveToStatement(cursor, read)) pushIfDefined(statements, read(readStatement));

  if (name === undefined) return { ok: false, problems };
  const output = { path, name, imports, exports, exposes, statements };
  if (problems.length > 0) return { ok: false, problems, partial: output };
  return { ok: true, output, problems: [] };
}

function createTooLongProblem({ path, text }: Source): Problem {
  return {
    code: "ParseFailure",
    expected: `a file of at most ${sourceLengthMax} characters`,
    found: String(text.length),
    enclosingConstruct: undefined,
    hint: "Split the package into smaller ones.",
    path,
    region: { start: 0, end: 0 },
  };
}

function pushIfDefined<Item>(items: Item[], item: Item | undefined): void {
  if (item !== undefined) items.push(item);
}

function moveToFirstLine(cursor: Cursor): void {
  cursor.offset = findCodeLineFrom(cursor.text, 0)?.offset ?? cursor.text.length;
}

type RecoveringReader = <Result>(readOne: (cursor: Cursor) => Result) => Result | undefined;

/** Moves to the next top-level statement, and returns whether there is one. */
function moveToStatement(cursor: Cursor, read: RecoveringReader): boolean {
  for (;;) {
    if (cursor.offset === 0 || cursor.text[cursor.offset - 1] === "\n") {
      // Recovery has stopped at the start of a line.
      const currentLine = findCodeLineFrom(cursor.text, cursor.offset);
      cursor.offset = currentLine?.offset ?? cursor.text.length;
      if (currentLine?.indent === "") return true;
    }
    const line = findNextCodeLine(cursor.text, cursor.offset);
    if (line === undefined) return false;
    cursor.offset = line.offset;
    if (line.indent === "") return true;
    read(() => failStatementIndent(cursor, line));
  }
}
