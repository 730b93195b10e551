import type { TypeParameter, TypeRef } from "../tree/syntax.ts";
import type { Kind, Variance } from "../tree/type.ts";
import {
  type Cursor,
  expect,
  fail,
  findSpacesEnd,
  findTriviaEnd,
  getRegionFrom,
  isAtKeyword,
  skipSpaces,
  skipTrivia,
  startsWith,
  take,
  takeKeyword,
  takeSeparator,
  withinConstruct,
} from "./cursor.ts";
import { type Brackets, readItems } from "./items.ts";
import { expectLowerName, peekLowerName, peekUpperName } from "./name.ts";
import { isStandaloneToken } from "./operator.ts";

const parens: Brackets = { open: "(", close: ")", construct: "the type in parentheses" };

const typeArguments: Brackets = {
  open: "[",
  close: "]",
  construct: "the type arguments",
  requiredItem: "a type",
};

const typeParameters: Brackets = {
  open: "[",
  close: "]",
  construct: "the type parameters",
  requiredItem: "a type variable",
};

/** Parses a type. Parentheses that only group leave no node. */
export function readType(cursor: Cursor): TypeRef {
  // The parameters of each arrow, left to right: `a -> b -> c` is `a -> (b -> c)`.
  const arrows: { readonly params: readonly TypeRef[]; readonly start: number }[] = [];
  let last = readFunctionTypeSegment(cursor);
  while (last.hasArrow) {
    arrows.push({ params: last.params, start: last.start });
    last = readFunctionTypeSegment(cursor);
  }
  const { end } = last;
  let type = last.type;
  for (const arrow of arrows.reverse()) {
    type = {
      tag: "function",
      params: arrow.params,
      result: type,
      region: { start: arrow.start, end },
    };
  }
  return type;
}

type FunctionTypeSegment = {
  readonly type: TypeRef;
  /** The parameter types that this type stands for if an arrow follows it. For example, `(a, b) ->` has two. */
  readonly params: readonly TypeRef[];
  readonly start: number;
  readonly end: number;
  readonly hasArrow: boolean;
};

/** Parses one side of a function type, and the arrow if one follows. */
function readFunctionTypeSegment(cursor: Cursor): FunctionTypeSegment {
  const start = cursor.offset;
  const quantified = readQuantified(cursor);
  if (quantified !== undefined) {
    return { type: quantified, params: [], start, end: cursor.offset, hasArrow: false };
  }
  const parenthesised = startsWith(cursor, "(");
  const atom = readTypeAtom(cursor);
  const type = startsWith(cursor, "[") ? readTypeApply(cursor, atom, start) : atom;
  const isList = parenthesised && type.tag === "tuple" && type.region.start === start;
  const params = isList && type.items.length > 0 ? type.items : [type];
  const end = cursor.offset;
  skipSpaces(cursor);
  const hasArrow = isStandaloneToken(cursor.text, cursor.offset, "->");
  if (hasArrow) cursor.offset = findTriviaEnd(cursor.text, cursor.offset + "->".length);
  else cursor.offset = end;
  return { type, params, start, end, hasArrow };
}

function readQuantified(cursor: Cursor): TypeRef | undefined {
  const start = cursor.offset;
  const tag = (["forall", "exists"] as const).find((word) => isAtKeyword(cursor, word));
  if (tag === undefined) return undefined;
  return withinConstruct(cursor, `the \`${tag}\` type`, () => {
    takeKeyword(cursor, tag);
    const vars: TypeParameter[] = [];
    do {
      skipTrivia(cursor);
      vars.push(readTypeParameter(cursor, readKindWithoutVariance));
      skipTrivia(cursor);
    } while (take(cursor, ","));
    expect(cursor, ".", `The variables of a \`${tag}\` end with a dot: \`${tag} a, b. Type\`.`);
    skipTrivia(cursor);
    const body = readType(cursor);
    return { tag, vars, body, region: getRegionFrom(cursor, start) };
  });
}

function readTypeAtom(cursor: Cursor): TypeRef {
  const start = cursor.offset;
  if (startsWith(cursor, "(")) return readTypeParens(cursor);
  const constant = peekUpperName(cursor.text, start);
  const name = constant ?? peekLowerName(cursor.text, start);
  if (name === undefined) return fail(cursor, "a type");
  cursor.offset += name.length;
  const region = getRegionFrom(cursor, start);
  return { tag: constant === undefined ? "variable" : "constant", name, region };
}

function readTypeParens(cursor: Cursor): TypeRef {
  const start = cursor.offset;
  const { items, hasTrailingComma } = readItems(cursor, parens, readType);
  const [only] = items;
  if (only !== undefined && items.length === 1 && !hasTrailingComma) return only;
  return { tag: "tuple", items, region: getRegionFrom(cursor, start) };
}

function readTypeApply(cursor: Cursor, fn: TypeRef, start: number): TypeRef {
  const { items } = readItems(cursor, typeArguments, readType);
  return { tag: "apply", fn, args: items, region: getRegionFrom(cursor, start) };
}

/** Parses the optional type parameters of a struct, an enum, a variant or an alias, such as `[a, b: +*]`. */
export function readDeclaredParameters(cursor: Cursor): readonly TypeParameter[] | undefined {
  return readParameters(cursor, readParameterKind);
}

/** Parses the optional type parameters of a def, such as `[a, f: * -> *]`. */
export function readDefParameters(cursor: Cursor): readonly TypeParameter[] | undefined {
  return readParameters(cursor, readKindWithoutVariance);
}

type ParameterKind = Pick<TypeParameter, "variance" | "kind">;

function readParameters(
  cursor: Cursor,
  readKind: (cursor: Cursor) => ParameterKind,
): readonly TypeParameter[] | undefined {
  if (!startsWith(cursor, "[")) return undefined;
  const readOne = (): TypeParameter => readTypeParameter(cursor, readKind);
  return readItems(cursor, typeParameters, readOne).items;
}

function readTypeParameter(
  cursor: Cursor,
  readKind: (cursor: Cursor) => ParameterKind,
): TypeParameter {
  const name = expectLowerName(cursor, "a type variable");
  if (takeSeparator(cursor, ":")) return { name, ...readKind(cursor) };
  return { name, variance: undefined, kind: undefined };
}

function readKindWithoutVariance(cursor: Cursor): ParameterKind {
  return { variance: undefined, kind: readKind(cursor) };
}

/**
 * Parses the kind of a declared type's parameter, which may have its own variance, as in `+*`. If an arrow follows,
 * the sign belongs to the arrow's argument and the parameter is invariant.
 */
function readParameterKind(cursor: Cursor): ParameterKind {
  const sign = takeVariance(cursor);
  const kind = readKindAtom(cursor);
  const arrow = readKindArrow(cursor, sign ?? "invariant", kind);
  return arrow === undefined
    ? { variance: sign ?? "invariant", kind }
    : { variance: "invariant", kind: arrow };
}

function readKind(cursor: Cursor): Kind {
  return withinConstruct(cursor, "the kind", () => {
    const sign = takeVariance(cursor);
    const kind = readKindAtom(cursor);
    const arrow = readKindArrow(cursor, sign ?? "invariant", kind);
    if (arrow === undefined && sign !== undefined) {
      return fail(cursor, "`->`", {
        hint: "A variance applies only to the argument of a kind arrow, as in `+* -> *`.",
      });
    }
    return arrow ?? kind;
  });
}

function readKindAtom(cursor: Cursor): Kind {
  if (take(cursor, "*")) return { tag: "star" };
  if (!take(cursor, "(")) return fail(cursor, "a kind, such as `*` or `* -> *`");
  skipTrivia(cursor);
  const kind = readKind(cursor);
  skipTrivia(cursor);
  expect(cursor, ")");
  return kind;
}

function readKindArrow(cursor: Cursor, variance: Variance, argument: Kind): Kind | undefined {
  if (!takeSeparator(cursor, "->")) return undefined;
  return { tag: "arrow", variance, argument, result: readKind(cursor) };
}

function takeVariance(cursor: Cursor): Variance | undefined {
  if (take(cursor, "+")) return "co";
  if (take(cursor, "-")) return "contra";
  return take(cursor, "\u{1F47B}") ? "phantom" : undefined;
}

/** Parses an optional `: Type`, which may be preceded by spaces. */
export function readAnnotation(cursor: Cursor): TypeRef | undefined {
  return takeSeparator(cursor, ":", findSpacesEnd) ? readType(cursor) : undefined;
}
