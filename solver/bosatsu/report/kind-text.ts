import type { Kind, Variance } from "../tree/type.ts";

/** Formats a kind in source syntax, such as `+* -> *`. */
export function formatKind(kind: Kind): string {
  if (kind.tag === "star") return "*";
  const argument = formatKind(kind.argument);
  const inParentheses = kind.argument.tag === "star" ? argument : `(${argument})`;
  return `${signs[kind.variance]}${inParentheses} -> ${formatKind(kind.result)}`;
}

const signs: Readonly<Record<Variance, string>> = {
  co: "+",
  contra: "-",
  invariant: "",
  phantom: "👻",
};
