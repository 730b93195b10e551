/**
 * Strictly parses the subset of TLA+ that `exportTlaModule` writes, following Lamport, "Specifying Systems", chapter
 * 15. It checks declarations, definitions, operator precedence and aligned `/\` lists, and that each name is declared
 * once, before use, with the right arity. This is not TLC's parser: TLC should accept whatever this accepts, but this
 * may reject valid TLA+.
 */
export function assertValidTla(module: string): void {
  const [header = "", ...lines] = module.split("\n");
  if (!/^-{4,} MODULE \w+ -{4,}$/.test(header)) throw new Error(`no head: ${header}`);
  const end = lines.findIndex((line) => /^={4,}$/.test(line));
  if (end === -1 || lines.slice(end + 1).some((line) => line !== "")) throw new Error("no end");
  const reader: Reader = {
    tokens: tokenize(lines.slice(0, end)),
    position: 0,
    margin: 0,
    names: new Map(),
  };
  while (reader.position < reader.tokens.length) readTopLevelItem(reader);
}

type Token = { readonly text: string; readonly line: number; readonly column: number };

type Reader = {
  readonly tokens: readonly Token[];
  position: number;
  /** The column of the innermost list. A token at or before it ends the current item. */
  margin: number;
  /** The arity of each name in scope. */
  readonly names: Map<string, number>;
};

const tokenPattern =
  /\\\*.*|\s+|==|=>|<=|>=|<<|>>|\.\.|\|->|\/\\|\[\]|\]_|\\E\b|\\in\b|\\union\b|\d+|[A-Za-z]\w*|[=<>()[\]{},:'+\-\\]/y;

function tokenize(lines: readonly string[]): readonly Token[] {
  const tokens: Token[] = [];
  for (const [line, text] of lines.entries()) {
    tokenPattern.lastIndex = 0;
    for (let column = 0; column < text.length; column = tokenPattern.lastIndex) {
      const match = tokenPattern.exec(text)?.[0];
      if (match === undefined) throw new Error(`${line + 2}:${column + 1}: ${text.slice(column)}`);
      if (!/^(\s|\\\*)/.test(match))
        tokens.push({ text: match, line: line + 2, column: column + 1 });
    }
  }
  return tokens;
}

/** Returns the next token of the current item, or undefined at its end. */
function peek({ tokens, position, margin }: Reader): string | undefined {
  const next = tokens[position];
  return next !== undefined && next.column > margin ? next.text : undefined;
}

function createSyntaxError({ tokens, position }: Reader, expected: string): Error {
  const next = tokens[position];
  const where = next === undefined ? "at the end" : `${next.line}:${next.column}: \`${next.text}\``;
  return new Error(`${where}: expected ${expected}`);
}

function accept(reader: Reader, text: string): boolean {
  if (peek(reader) !== text) return false;
  reader.position += 1;
  return true;
}

function expectToken(reader: Reader, text: string): void {
  if (!accept(reader, text)) throw createSyntaxError(reader, `\`${text}\``);
}

function readName(reader: Reader): string {
  const text = peek(reader);
  if (text === undefined || !/^[A-Za-z]/.test(text)) throw createSyntaxError(reader, "a name");
  reader.position += 1;
  return text;
}

function declare({ names }: Reader, name: string, arity: number): void {
  if (names.has(name)) throw new Error(`${name} is declared twice`);
  names.set(name, arity);
}

/** The definitions of the standard modules, limited to those that are used. */
const standardModules = new Map([
  ["Integers", []],
  ["Sequences", [["Len", 1] as const]],
  ["FiniteSets", [["Cardinality", 1] as const]],
]);

function readTopLevelItem(reader: Reader): void {
  if (accept(reader, "EXTENDS")) {
    for (const moduleName of readNames(reader)) {
      const definitions = standardModules.get(moduleName);
      if (definitions === undefined) throw createSyntaxError(reader, "a standard module");
      for (const [identifier, arity] of definitions) declare(reader, identifier, arity);
    }
  } else if (accept(reader, "CONSTANT") || accept(reader, "VARIABLES")) {
    for (const name of readNames(reader)) declare(reader, name, 0);
  } else {
    readDefinition(reader);
  }
}

function readNames(reader: Reader): readonly string[] {
  const names = [readName(reader)];
  while (accept(reader, ",")) names.push(readName(reader));
  return names;
}

function readDefinition(reader: Reader): void {
  const definedName = readName(reader);
  const params = accept(reader, "(") ? readNames(reader) : [];
  if (params.length > 0) expectToken(reader, ")");
  expectToken(reader, "==");
  withBoundNames(reader, params, () => readExpression(reader, 0));
  declare(reader, definedName, params.length);
}

/** Calls `read` with these names in scope, and removes them afterwards. */
function withBoundNames(reader: Reader, names: readonly string[], read: () => void): void {
  for (const identifier of names) declare(reader, identifier, 0);
  read();
  for (const identifier of names) reader.names.delete(identifier);
}

/** The infix operators, with their precedence and whether they can be chained. */
const infixOperators = new Map<string, readonly [precedence: number, mayRepeat: boolean]>([
  ["=>", [1, false]],
  ["/\\", [3, true]],
  ["=", [5, false]],
  ["<", [5, false]],
  ["<=", [5, false]],
  [">=", [5, false]],
  ["\\in", [5, false]],
  ["\\union", [8, true]],
  ["\\", [8, false]],
  ["..", [9, false]],
  ["+", [10, true]],
]);

/** Reads an expression. Operators of equal precedence may be chained only if they are the same associative operator. */
function readExpression(reader: Reader, minPrecedence: number): void {
  readOperand(reader);
  let last: string | undefined;
  for (let next = peek(reader); next !== undefined; next = peek(reader)) {
    const [precedence, mayRepeat] = infixOperators.get(next) ?? [-1, false];
    if (precedence < minPrecedence || precedence === -1) return;
    const [lastPrecedence] = infixOperators.get(last ?? "") ?? [-1];
    if (lastPrecedence === precedence && !(mayRepeat && last === next))
      throw createSyntaxError(reader, "parentheses");
    reader.position += 1;
    readExpression(reader, precedence + 1);
    last = next;
  }
}

function readOperand(reader: Reader): void {
  const text = peek(reader);
  if (text === "/\\") readList(reader);
  else if (accept(reader, "[]")) readExpression(reader, 15);
  else if (accept(reader, "\\E")) readQuantified(reader, ":");
  else if (accept(reader, "-")) readExpression(reader, 13);
  else readPrimary(reader);
}

/** Reads a vertically aligned `/\` list. Each item ends at a token that starts at or before the list's column. */
function readList(reader: Reader): void {
  const column = reader.tokens[reader.position]?.column ?? 0;
  const outerMargin = reader.margin;
  for (;;) {
    const next = reader.tokens[reader.position];
    if (next === undefined || next.text !== "/\\" || next.column !== column) break;
    reader.position += 1;
    reader.margin = column;
    readExpression(reader, 0);
    reader.margin = outerMargin;
  }
}

/** Reads `i \in Set : expression`, or the same with `|->`. */
function readQuantified(reader: Reader, separator: ":" | "|->"): void {
  const variable = readName(reader);
  expectToken(reader, "\\in");
  readExpression(reader, 6);
  expectToken(reader, separator);
  withBoundNames(reader, [variable], () => readExpression(reader, 0));
}

function readPrimary(reader: Reader): void {
  if (accept(reader, "(")) {
    readExpression(reader, 0);
    expectToken(reader, ")");
  } else if (accept(reader, "<<")) readItems(reader, ">>");
  else if (accept(reader, "{")) readItems(reader, "}");
  else if (accept(reader, "[")) readBrackets(reader);
  else if (/^\d/.test(peek(reader) ?? "")) reader.position += 1;
  else readNameReference(reader);
  while (accept(reader, "[")) {
    readExpression(reader, 0);
    expectToken(reader, "]");
  }
  accept(reader, "'");
}

function readItems(reader: Reader, end: string): void {
  if (accept(reader, end)) return;
  do readExpression(reader, 0);
  while (accept(reader, ","));
  expectToken(reader, end);
}

/** Reads a function `[k \in S |-> e]` or an action `[A]_v`. */
function readBrackets(reader: Reader): void {
  if (reader.tokens[reader.position + 1]?.text === "\\in") {
    readQuantified(reader, "|->");
    expectToken(reader, "]");
  } else {
    readExpression(reader, 0);
    expectToken(reader, "]_");
    readPrimary(reader);
  }
}

function readNameReference(reader: Reader): void {
  const usedName = readName(reader);
  const arity = usedName === "TRUE" ? 0 : reader.names.get(usedName);
  if (arity === undefined) throw new Error(`${usedName} is used before it is declared`);
  if (arity === 0) return;
  expectToken(reader, "(");
  for (let remaining = arity; remaining > 0; remaining -= 1) {
    readExpression(reader, 0);
    expectToken(reader, remaining === 1 ? ")" : ",");
  }
}
