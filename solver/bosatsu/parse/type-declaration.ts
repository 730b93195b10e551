import type { Field, Name, Statement, TypeRef, Variant } from "../tree/syntax.ts";
import {
  type Cursor,
  createDefaultMode,
  expect,
  fail,
  findLineEnd,
  getRegionFrom,
  isAtKeyword,
  type ParseMode,
  skipSpaces,
  skipTrivia,
  startsWith,
  take,
  takeKeyword,
  takeWord,
  withinOpenEndedConstruct,
} from "./cursor.ts";
import { type Brackets, readItems } from "./items.ts";
import { findNextCodeLine, moveToLine, readBody } from "./layout.ts";
import { expectUpperName, expectValueName } from "./name.ts";
import { isStandaloneToken } from "./operator.ts";
import { readAnnotation, readDeclaredParameters, readDefParameters, readType } from "./type-ref.ts";

const fieldBrackets: Brackets = {
  open: "(",
  close: ")",
  construct: "the fields",
  requiredItem: "a field",
  emptyHint: "Omit the parentheses if there are no fields.",
};

/** Parses a `struct`, starting at the keyword. */
export function readStruct(cursor: Cursor): Statement {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the `struct`", () => {
    takeWord(cursor, "struct");
    const name = expectUpperName(cursor, "the name of the type");
    const typeParameters = readDeclaredParameters(cursor);
    const fields = readFields(cursor);
    return { tag: "struct", name, typeParameters, fields, region: getRegionFrom(cursor, start) };
  });
}

function readFields(cursor: Cursor): readonly Field[] {
  if (!startsWith(cursor, "(")) return [];
  return readItems(cursor, fieldBrackets, readField).items;
}

function readField(cursor: Cursor): Field {
  const start = cursor.offset;
  const name = expectValueName(cursor, "the name of a field");
  const type = readAnnotation(cursor);
  const end = cursor.offset;
  skipSpaces(cursor);
  if (!isStandaloneToken(cursor.text, cursor.offset, "=")) {
    cursor.offset = end;
    return { name, type, default: undefined, region: getRegionFrom(cursor, start) };
  }
  cursor.offset += 1;
  skipSpaces(cursor);
  const value = cursor.rules.expression(cursor, createDefaultMode(""));
  return { name, type, default: value, region: getRegionFrom(cursor, start) };
}

/** Parses an `enum`, starting at the keyword. */
export function readEnum(cursor: Cursor): Statement {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the `enum`", () => {
    takeWord(cursor, "enum");
    const name = expectUpperName(cursor, "the name of the type");
    const typeParameters = readDeclaredParameters(cursor);
    skipSpaces(cursor);
    expect(cursor, ":", "Add `:` between the name of an `enum` and its variants.");
    const variants = readBody(cursor, createDefaultMode(""), "a variant", (mode) =>
      readVariants(cursor, mode),
    );
    const region = { start, end: variants.at(-1)?.region.end ?? cursor.offset };
    return { tag: "enum", name, typeParameters, variants, region };
  });
}

/** Parses variants separated by commas or line breaks. A trailing comment is allowed only after the last variant. */
function readVariants(cursor: Cursor, mode: ParseMode): readonly Variant[] {
  const variants: Variant[] = [];
  do {
    variants.push(readVariant(cursor));
  } while (moveToNextVariant(cursor, mode.indent));
  return variants;
}

function moveToNextVariant(cursor: Cursor, indent: string): boolean {
  skipSpaces(cursor);
  const hasComma = take(cursor, ",");
  skipSpaces(cursor);
  const isComment = startsWith(cursor, "#");
  const end = isComment ? findLineEnd(cursor.text, cursor.offset) : cursor.offset;
  if (hasComma && /[A-Za-z]/.test(cursor.text.charAt(end))) return true;
  if (end < cursor.text.length && cursor.text[end] !== "\n") return false;
  const line = findNextCodeLine(cursor.text, end);
  // An unindented line continues the enum only after a comma.
  const continues = line !== undefined && line.indent === indent && (hasComma || indent !== "");
  if (isComment && continues) fail(cursor, "the end of the line");
  if (continues) moveToLine(cursor, line, indent);
  else cursor.offset = end;
  return continues;
}

function readVariant(cursor: Cursor): Variant {
  const start = cursor.offset;
  const name = expectUpperName(cursor, "the name of a variant");
  const typeParameters = readDeclaredParameters(cursor);
  const fields = readFields(cursor);
  return { name, typeParameters, fields, region: getRegionFrom(cursor, start) };
}

/** Parses `type Name[a] = Type`. */
export function readAlias(cursor: Cursor): Statement {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the `type`", () => {
    takeKeyword(cursor, "type");
    const name = expectUpperName(cursor, "the name of the type");
    const typeParameters = readDeclaredParameters(cursor);
    skipSpaces(cursor);
    expect(cursor, "=");
    skipSpaces(cursor);
    const type = readType(cursor);
    return { tag: "alias", name, typeParameters, type, region: getRegionFrom(cursor, start) };
  });
}

const parameterBrackets: Brackets = {
  open: "(",
  close: ")",
  construct: "the parameters",
  requiredItem: "a parameter",
};

/** Parses an `external`, starting at the keyword. */
export function readExternal(cursor: Cursor): Statement {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the `external`", () => {
    takeWord(cursor, "external");
    if (takeKeyword(cursor, "struct")) {
      const name = expectUpperName(cursor, "the name of the type");
      const typeParameters = readDeclaredParameters(cursor) ?? [];
      return {
        tag: "external-struct",
        name,
        typeParameters,
        region: getRegionFrom(cursor, start),
      };
    }
    if (isAtKeyword(cursor, "def")) return readExternalDef(cursor, start);
    const { name, type } = readTypedName(cursor);
    const region = getRegionFrom(cursor, start);
    return { tag: "external-value", name, typeParameters: undefined, type, region };
  });
}

/** Parses an `external def`. It has no body to infer from, so every type must be annotated. */
function readExternalDef(cursor: Cursor, start: number): Statement {
  takeKeyword(cursor, "def");
  const name = expectValueName(cursor, "the name of the function");
  const typeParameters = readDefParameters(cursor);
  const typeStart = cursor.offset;
  const { items } = readItems(cursor, parameterBrackets, readTypedName);
  skipSpaces(cursor);
  expect(cursor, "->", "An external function requires a return type.");
  skipTrivia(cursor);
  const result = readType(cursor);
  const params = items.map((item) => item.type);
  const type: TypeRef = {
    tag: "function",
    params,
    result,
    region: getRegionFrom(cursor, typeStart),
  };
  const region = getRegionFrom(cursor, start);
  return { tag: "external-value", name, typeParameters, type, region };
}

function readTypedName(cursor: Cursor): { readonly name: Name; readonly type: TypeRef } {
  const name = expectValueName(cursor, "a name");
  const type = readAnnotation(cursor);
  if (type !== undefined) return { name, type };
  skipSpaces(cursor);
  return fail(cursor, "`:` and a type");
}
