import type { Literal } from "../tree/syntax.ts";

const digits = "[0-9]+(?:_[0-9]+)*";
const exponent = `[eE][+-]?${digits}`;
/** A trailing dot is not part of the number if a method follows: `5.add(1)` calls `add` on the integer 5. */
const fraction = `\\.(?:${digits}(?:${exponent})?|${exponent}|(?![a-z\`(]))`;
const float = new RegExp(
  `\\.NaN|[+-]?(?:\u221E|\\.${digits}(?:${exponent})?|${digits}(?:${fraction}|${exponent}))`,
  "y",
);
const int =
  /([+-]?)(0[bB]_?[01](?:_?[01])*|0[oO]_?[0-7](?:_?[0-7])*|0[xX]_?[0-9a-fA-F](?:_?[0-9a-fA-F])*|0|[1-9](?:_?[0-9])*)/y;

/** Returns the number that begins here, sign included. */
export function peekNumber(
  text: string,
  offset: number,
): { readonly literal: Literal; readonly end: number } | undefined {
  float.lastIndex = offset;
  const floatText = float.exec(text)?.[0];
  if (floatText !== undefined) {
    return {
      literal: { tag: "float", value: parseFloatLiteral(floatText) },
      end: offset + floatText.length,
    };
  }
  int.lastIndex = offset;
  const [intText, sign, magnitude] = int.exec(text) ?? [];
  if (intText === undefined || magnitude === undefined) return undefined;
  const value = BigInt(magnitude.replaceAll("_", "").toLowerCase());
  return {
    literal: { tag: "int", value: sign === "-" ? -value : value },
    end: offset + intText.length,
  };
}

function parseFloatLiteral(literalText: string): number {
  if (literalText === ".NaN") return Number.NaN;
  if (literalText.endsWith("\u221E")) {
    return literalText.startsWith("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  }
  return Number(literalText.replaceAll("_", ""));
}
