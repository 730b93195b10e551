import type { CoreListItem, CorePattern, CoreStringPart, Local } from "../tree/core.ts";
import type { Literal } from "../tree/syntax.ts";
import { type ConstructorTable, getConstructor } from "./constructors.ts";
import { isOpenEnded } from "./expand-unions.ts";
import { fromBigInt } from "./int.ts";
import { type SlotPattern, wildcardPattern } from "./pattern.ts";
import type { SequenceParts } from "./pattern-list.ts";
import type { TextParts, TextPiece } from "./pattern-text.ts";

export type PatternContext = {
  readonly constructors: ConstructorTable;
  /** Returns the slot of a name that the pattern binds. */
  readonly getSlot: (local: Local) => number;
};

export function toSlotPattern(pattern: CorePattern, context: PatternContext): SlotPattern {
  switch (pattern.tag) {
    case "wildcard":
      return wildcardPattern;
    case "bind":
      return { tag: "bind", slot: context.getSlot(pattern.local) };
    case "literal":
      return toLiteralPattern(pattern.literal);
    case "constructor": {
      const { index, constructorCount, isBool } = getConstructor(context.constructors, pattern.ref);
      if (isBool) return { tag: "boolean", value: index === 1 };
      const fields = pattern.args.map((arg) => toSlotPattern(arg, context));
      return { tag: "tagged", index, constructorCount, fields };
    }
    case "list":
      return toListPattern(toListParts(pattern.items, context));
    case "string":
      return { tag: "text", parts: toTextParts(pattern.parts, context) };
    case "as": {
      const slot = context.getSlot(pattern.local);
      return { tag: "as", slot, pattern: toSlotPattern(pattern.pattern, context) };
    }
    case "union": {
      const alternatives = pattern.alternatives.map((inner) => toSlotPattern(inner, context));
      return { tag: "union", alternatives };
    }
    case "annotated":
      return toSlotPattern(pattern.pattern, context);
  }
}

function toLiteralPattern(literal: Literal): SlotPattern {
  switch (literal.tag) {
    case "int": {
      const value = fromBigInt(literal.value);
      return { tag: "literal", value };
    }
    case "float":
      return { tag: "float", value: literal.value };
    case "string":
    case "char":
      return { tag: "literal", value: literal.value };
  }
}

function toListParts(
  items: readonly CoreListItem[],
  context: PatternContext,
): SequenceParts<SlotPattern> {
  const head: SlotPattern[] = [];
  const globs: { readonly slot: number | undefined; readonly run: SlotPattern[] }[] = [];
  for (const item of items) {
    const glob = globs.at(-1);
    if (item.tag === "glob") {
      globs.push({ slot: item.local && context.getSlot(item.local), run: [] });
    } else if (
      item.pattern.tag === "wildcard" &&
      glob?.slot === undefined &&
      glob?.run.length === 0
    ) {
      // `*_, _` matches the same lists as `_, *_`.
      (globs.at(-2)?.run ?? head).push(wildcardPattern);
    } else {
      (glob?.run ?? head).push(toSlotPattern(item.pattern, context));
    }
  }
  return { head, globs };
}

/** Longer list patterns are matched by a loop, because as constructor patterns they would nest one level per item. */
const nestedItemsMax = 8;

/** Turns a short `[a, b, *rest]` into nested constructor patterns, which decision trees can test. */
function toListPattern(parts: SequenceParts<SlotPattern>): SlotPattern {
  const { head, globs } = parts;
  const [glob] = globs;
  if (!isOpenEnded(parts) || head.length > nestedItemsMax) return { tag: "list", parts };
  return head.reduceRight<SlotPattern>(
    (tail, item) => ({ tag: "tagged", index: 1, constructorCount: 2, fields: [item, tail] }),
    toRestPattern(glob),
  );
}

function toRestPattern(glob: SequenceParts<SlotPattern>["globs"][number] | undefined): SlotPattern {
  if (glob === undefined) return { tag: "tagged", index: 0, constructorCount: 2, fields: [] };
  return glob.slot === undefined ? wildcardPattern : { tag: "bind", slot: glob.slot };
}

function toTextParts(parts: readonly CoreStringPart[], context: PatternContext): TextParts {
  const head: TextPiece[] = [];
  const globs: { readonly slot: number | undefined; readonly run: TextPiece[] }[] = [];
  for (const part of parts) {
    if (part.tag === "text") {
      if (part.text !== "") (globs.at(-1)?.run ?? head).push(part);
    } else {
      const slot = part.local && context.getSlot(part.local);
      if (part.tag === "glob") globs.push({ slot, run: [] });
      else (globs.at(-1)?.run ?? head).push({ tag: "char", slot });
    }
  }
  return { head, globs };
}
