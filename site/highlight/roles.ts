import type { TokenClass } from "../../lib/grammar/tokens.ts";

/** The roles that the style sheet has colours for, as `.c-<role>` and `--code-<role>`. */
export type HighlightRole =
  | "comment"
  | "keyword"
  | "type"
  | "string"
  | "number"
  | "function"
  | "key"
  | "operator"
  | "punctuation";

/** Maps each token class to its role. Classes with the same colour share a role. */
export const roleByTokenClass: Readonly<Record<TokenClass, HighlightRole>> = {
  comment: "comment",
  keyword: "keyword",
  constant: "number",
  type: "type",
  string: "string",
  escape: "number",
  number: "number",
  function: "function",
  key: "key",
  operator: "operator",
  punctuation: "punctuation",
};
