/** The keywords, shared by the parser and the highlighter. */

/** Words that are never parsed as a variable when a space follows. */
export const reservedWords = [
  "def",
  "elif",
  "else",
  "enum",
  "from",
  "if",
  "import",
  "match",
  "matches",
  "recur",
  "struct",
] as const;

/** Words that are keywords in one position each, and ordinary names everywhere else. */
export const contextualWords = [
  "as",
  "case",
  "exists",
  "export",
  "exposes",
  "external",
  "for",
  "forall",
  "in",
  "loop",
  "operator",
  "package",
  "type",
] as const;

export type Keyword = (typeof reservedWords)[number] | (typeof contextualWords)[number];
