import type { ConstructorRef } from "../../tree/core.ts";
import type { Literal } from "../../tree/syntax.ts";
import { predef } from "../../tree/type.ts";
import type { PatternSpace } from "./space.ts";
import { characterKey, consKey, emptyListKey, emptyStringKey } from "./space.ts";

/**
 * Formats a set of values as a pattern in source syntax, for error messages. `getName` returns the display name of a
 * constructor.
 */
export function formatPattern(
  space: PatternSpace,
  getName: (ref: ConstructorRef) => string,
): string {
  switch (space.tag) {
    case "any":
      return "_";
    case "text":
      return quoteString(space.text);
    case "glob":
      return formatSequence(space, getName);
    case "union":
      return space.alternatives.map((it) => formatPattern(it, getName)).join(" | ");
    case "case":
      return formatCase(space, getName);
  }
}

type Case = Extract<PatternSpace, { readonly tag: "case" }>;

/** If a constructor has more fields than this and all are wildcards, they are printed as `...`. */
const printedWildcardsMax = 3;

function formatCase(space: Case, getName: (ref: ConstructorRef) => string): string {
  const { head } = space.key;
  if (head.tag === "literal") return formatLiteral(head.literal);
  if (head.tag !== "constructor" || isList(space)) return formatSequence(space, getName);
  const args = space.args.map((it) => formatPattern(it, getName));
  if (head.ref.package === predef && /^(Unit|Tuple\d+)$/.test(head.ref.name)) {
    return args.length === 1 ? `(${args[0]},)` : `(${args.join(", ")})`;
  }
  const name = getName(head.ref);
  if (args.length === 0) return name;
  const isAbbreviated =
    space.args.every(({ tag }) => tag === "any") && args.length > printedWildcardsMax;
  return isAbbreviated ? `${name}(...)` : `${name}(${args.join(", ")})`;
}

function isList(space: Case): boolean {
  return space.key.text === emptyListKey.text || space.key.text === consKey.text;
}

/** Returns a list or string pattern as one line. */
function formatSequence(space: PatternSpace, getName: (ref: ConstructorRef) => string): string {
  const inString = isString(space);
  const parts: string[] = [];
  for (let rest: PatternSpace | undefined = space; rest !== undefined; rest = getTail(rest)) {
    if (rest.tag === "any" || rest.tag === "glob") parts.push(inString ? globInString : "*_");
    else if (rest.tag === "text") parts.push(escapeText(rest.text));
    const head = getHead(rest);
    if (head !== undefined)
      parts.push(inString ? formatCharacter(head) : formatPattern(head, getName));
  }
  return inString ? `"${parts.join("")}"` : `[${parts.join(", ")}]`;
}

const globInString = "$" + "{_}";

function getHead(space: PatternSpace): PatternSpace | undefined {
  return space.tag === "case" ? space.args[0] : undefined;
}

function getTail(space: PatternSpace): PatternSpace | undefined {
  return space.tag === "case" ? space.args[1] : getGlobTail(space);
}

function getGlobTail(space: PatternSpace): PatternSpace | undefined {
  return space.tag === "glob" ? space.tail : undefined;
}

function isString(space: PatternSpace): boolean {
  const first = space.tag === "glob" ? space.tail : space;
  if (first.tag !== "case") return first.tag === "text";
  return first.key.text === characterKey.text || first.key.text === emptyStringKey.text;
}

function formatCharacter(space: PatternSpace): string {
  if (space.tag !== "case" || space.key.head.tag !== "literal") return "$.{_}";
  const { literal } = space.key.head;
  return literal.tag === "char" ? escapeText(literal.value) : "$.{_}";
}

function formatLiteral(literal: Literal): string {
  switch (literal.tag) {
    case "int":
      return String(literal.value);
    case "float":
      return formatFloat(literal.value);
    case "string":
      return quoteString(literal.value);
    case "char":
      return `.'${escapeText(literal.value)}'`;
  }
}

function formatFloat(value: number): string {
  if (Number.isNaN(value)) return ".NaN";
  if (!Number.isFinite(value)) return value < 0 ? "-∞" : "∞";
  return Number.isInteger(value) ? value.toFixed(1) : String(value);
}

function quoteString(text: string): string {
  return `"${escapeText(text)}"`;
}

const escapes: ReadonlyMap<string, string> = new Map([
  ["\n", "\\n"],
  ["\r", "\\r"],
  ["\t", "\\t"],
]);

function escapeText(text: string): string {
  return text.replace(/[\\"'$`\n\r\t]/g, (it) => escapes.get(it) ?? `\\${it}`);
}
