import type { ExportItem, Exposes, Import, ImportItem, Name } from "../tree/syntax.ts";
import {
  type Cursor,
  fail,
  findLineEnd,
  getRegionFrom,
  isAtWord,
  isSpace,
  skipSpaces,
  startsWith,
  take,
  takeKeyword,
  takeWord,
  withinConstruct,
} from "./cursor.ts";
import { type Brackets, readItems } from "./items.ts";
import type { Keyword } from "./keyword.ts";
import { expectLineEnd } from "./layout.ts";
import { peekBindingOperator } from "./look-ahead.ts";
import { expectPackageName, expectUpperName, takeUpperName, takeValueName } from "./name.ts";

/** Parses `package Shop/Ledger`. */
export function readPackageLine(cursor: Cursor): Name {
  if (!takeWord(cursor, "package")) {
    fail(cursor, "`package` and a name", {
      hint: "Every file begins with the name of its package, such as `package Shop/Ledger`.",
    });
  }
  const name = expectPackageName(cursor);
  endHeaderLine(cursor);
  return name;
}

export function isImportAhead(cursor: Cursor): boolean {
  return isAtHeaderKeyword(cursor, "from");
}

/** Parses `from Shop/Money import Money, add_money as add`. */
export function readImport(cursor: Cursor): Import {
  const start = cursor.offset;
  return withinConstruct(cursor, "the import", () => {
    takeWord(cursor, "from");
    const name = expectPackageName(cursor);
    skipSpaces(cursor);
    if (!takeWord(cursor, "import")) fail(cursor, "`import` and the names to import");
    const items = readLineItems(cursor, importBrackets, readImportItem);
    const region = getRegionFrom(cursor, start);
    endHeaderLine(cursor);
    return { package: name, items, region };
  });
}

const importBrackets: Brackets = {
  open: "(",
  close: ")",
  construct: "the imported names",
  requiredItem: "a name",
};

function readImportItem(cursor: Cursor): ImportItem {
  const upper = takeUpperName(cursor);
  const name = upper ?? takeValueName(cursor) ?? fail(cursor, "the name of a value or a type");
  const end = cursor.offset;
  skipSpaces(cursor);
  if (cursor.offset > end && takeKeyword(cursor, "as")) {
    return { name, local: readLocalName(cursor, upper !== undefined), upper: upper !== undefined };
  }
  cursor.offset = end;
  return { name, local: name, upper: upper !== undefined };
}

/** Parses the name after `as`, which must begin in the same case as the original. */
function readLocalName(cursor: Cursor, upper: boolean): Name {
  if (upper) return expectUpperName(cursor, "a name that starts with an uppercase letter");
  return takeValueName(cursor) ?? fail(cursor, "a name that starts with a lowercase letter");
}

export function isExportAhead(cursor: Cursor): boolean {
  return isAtHeaderKeyword(cursor, "export");
}

/** Parses `export Ledger, Entry(), post`. */
export function readExport(cursor: Cursor): {
  readonly items: readonly ExportItem[];
  readonly region: Import["region"];
} {
  const start = cursor.offset;
  return withinConstruct(cursor, "the export", () => {
    takeWord(cursor, "export");
    const items = readLineItems(cursor, exportBrackets, readExportItem);
    const region = getRegionFrom(cursor, start);
    endHeaderLine(cursor);
    return { items, region };
  });
}

const exportBrackets: Brackets = {
  open: "(",
  close: ")",
  construct: "the exported names",
  requiredItem: "a name",
};

function readExportItem(cursor: Cursor): ExportItem {
  const type = takeUpperName(cursor);
  if (type !== undefined) return { tag: "type", name: type, constructors: take(cursor, "()") };
  const name = takeValueName(cursor) ?? fail(cursor, "the name of a value or a type");
  return { tag: "value", name };
}

export function isExposesAhead(cursor: Cursor): boolean {
  return isAtHeaderKeyword(cursor, "exposes");
}

/** Parses `exposes Shop/Money`, or `exposes ()` for none. */
export function readExposes(cursor: Cursor): Exposes {
  const start = cursor.offset;
  return withinConstruct(cursor, "the `exposes` line", () => {
    takeWord(cursor, "exposes");
    const packages = readLineItems(cursor, exposesBrackets, expectPackageName);
    const region = getRegionFrom(cursor, start);
    endHeaderLine(cursor);
    return { packages, region };
  });
}

const exposesBrackets: Brackets = { open: "(", close: ")", construct: "the exposed packages" };

/** Returns whether a header keyword starts here. These words are also valid names: `export = 3` is a binding. */
function isAtHeaderKeyword(cursor: Cursor, word: Keyword): boolean {
  return isAtWord(cursor, word) && peekBindingOperator(cursor) === undefined;
}

/** Parses items on one line, or in parentheses over several. A comma may follow the last. */
function readLineItems<Item>(
  cursor: Cursor,
  brackets: Brackets,
  readItem: (cursor: Cursor) => Item,
): readonly Item[] {
  if (startsWith(cursor, "(")) return readItems(cursor, brackets, readItem).items;
  const items: Item[] = [];
  do {
    items.push(readItem(cursor));
    skipSpaces(cursor);
    if (!take(cursor, ",")) break;
    skipSpaces(cursor);
  } while (!/[\n#]/.test(cursor.text[cursor.offset] ?? "\n"));
  return items;
}

/** Consumes the end of a header line, which may have a trailing comment. */
function endHeaderLine(cursor: Cursor): void {
  skipSpaces(cursor);
  if (startsWith(cursor, "#")) cursor.offset = findLineEnd(cursor.text, cursor.offset);
  if (isSpace(cursor.text[cursor.offset - 1]) && startsWith(cursor, "(")) {
    fail(cursor, "the end of the line");
  }
  expectLineEnd(cursor);
}
