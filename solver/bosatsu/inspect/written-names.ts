import type { Region } from "../tree/source.ts";
import type { Expression, Name, PackageSyntax, Pattern } from "../tree/syntax.ts";
import { partsOf } from "../tree/syntax-parts.ts";

/** A name whose position only the syntax tree knows: a field, or a constructor in a pattern. */
export type WrittenName =
  | {
      readonly tag: "field";
      /** The name of the constructor as written. */
      readonly owner: string;
      readonly name: Name;
      /** The expression or pattern that stands for the field. */
      readonly part: Region;
    }
  | { readonly tag: "constructor"; readonly name: Name; readonly pattern: Region };

/** Yields all such names in a file. */
export function* writtenNames({ statements }: PackageSyntax): Iterable<WrittenName> {
  for (const part of partsOf(statements)) {
    if (part.tag === "pattern" && part.node.tag === "constructor") yield* patternNames(part.node);
    if (part.tag === "expression" && part.node.tag === "record") yield* recordFields(part.node);
  }
}

type ExpressionOf<Tag extends Expression["tag"]> = Extract<Expression, { readonly tag: Tag }>;
type PatternOf<Tag extends Pattern["tag"]> = Extract<Pattern, { readonly tag: Tag }>;

function* recordFields(record: ExpressionOf<"record">): Iterable<WrittenName> {
  const owner = record.constructor.text;
  for (const { name, value } of record.fields) {
    yield { tag: "field", owner, name, part: value.region };
  }
}

function* patternNames(pattern: PatternOf<"constructor">): Iterable<WrittenName> {
  const { args, region } = pattern;
  const name = pattern.constructor;
  yield { tag: "constructor", name, pattern: region };
  if (args.style === "positional") return;
  for (const field of args.fields) {
    const part = field.pattern.region;
    yield { tag: "field", owner: name.text, name: field.name, part };
  }
}
