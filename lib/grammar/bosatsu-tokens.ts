import { type Grammar, type GrammarRule, match } from "./tokens.ts";

/**
 * The token grammar of the Bosatsu language, from which both the build-time highlighter and the editor's highlighter
 * are derived. A test checks it against the language's own parser on every source in the repository.
 */

const wordCharacter = "[A-Za-z0-9_]";
const wordStart = `(?<!${wordCharacter})`;
const wordEnd = `(?!${wordCharacter})`;
const whitespace = "[ \\t]+";
const lowercaseName = `[a-z]${wordCharacter}*`;
const uppercaseName = `[A-Z]${wordCharacter}*`;
const packageName = `${uppercaseName}(?:/${uppercaseName})*`;
const operatorCharacter = "[/%*\\-+<>!$&^|?~.=]";

const anyKeyword = (...keywords: readonly string[]) =>
  `${wordStart}(?:${keywords.join("|")})${wordEnd}`;

const comment = match("#.*$", "comment");

/** Rules for the keywords that begin a statement. At the start of a line, these words are always keywords. */
const statements: readonly GrammarRule[] = [
  match(`^(package)${whitespace}(${packageName})`, ["keyword", "type"]),
  match(`^(from)${whitespace}(${packageName})${whitespace}(import)${wordEnd}`, [
    "keyword",
    "type",
    "keyword",
  ]),
  match(`${wordStart}(def)${whitespace}(operator)${whitespace}(${operatorCharacter}+)`, [
    "keyword",
    "keyword",
    "function",
  ]),
  match(`${wordStart}(def)${whitespace}(${lowercaseName}|\`[^\`]*\`)`, ["keyword", "function"]),
  match(`${wordStart}(struct|enum)${whitespace}(${uppercaseName})`, ["keyword", "type"]),
  match(`^${lowercaseName}(?=[ \\t]*(?::[^=]*)?=(?!${operatorCharacter}))`, "function"),
];

/** Rules for the other keywords. Most of them are also valid names, so each rule looks at the text that follows. */
const keywords: readonly GrammarRule[] = [
  match(`${anyKeyword("export", "exposes")}(?=[ \\t]*[(A-Za-z\`])`, "keyword"),
  match(
    `${anyKeyword("if", "elif", "else", "match", "case", "recur", "loop", "matches", "for", "in", "as")}(?=[ \\t:]|$)`,
    "keyword",
  ),
  match(
    `${anyKeyword("external", "forall", "exists", "operator", "struct", "enum", "def", "type")}(?=[ \\t])`,
    "keyword",
  ),
  match(anyKeyword("True", "False"), "constant"),
];

const characterLiteral = match(
  `\\.(?:'(?:\\\\.[^']*|[^'\\\\])'|"(?:\\\\.[^"]*|[^"\\\\])")`,
  "string",
);

const stringRules: readonly GrammarRule[] = [
  match("\\\\(?:o[0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|.|$)", "escape"),
  {
    tag: "delimited",
    begin: "\\$\\.?\\{",
    end: "\\}",
    delimiterClass: "punctuation",
    contentClass: undefined,
    getInnerRules: () => expression,
  },
];

const strings = ['"', "'"].map(
  (quote): GrammarRule => ({
    tag: "delimited",
    begin: quote,
    end: quote,
    delimiterClass: "string",
    contentClass: "string",
    getInnerRules: () => stringRules,
  }),
);

const notInName = `(?<![${"A-Za-z0-9_"}.])`;

const numbers: readonly GrammarRule[] = [
  match(`${notInName}[+-]?0(?:[xX][_0-9a-fA-F]+|[oO][_0-7]+|[bB][_01]+)${wordEnd}`, "number"),
  match(
    `${notInName}[+-]?(?:[0-9][0-9_]*(?:\\.(?:[0-9][0-9_]*)?(?=[^a-z\`(]|[eE][+-]?[0-9]|$))?|\\.[0-9][0-9_]*)(?:[eE][+-]?[0-9][0-9_]*)?`,
    "number",
  ),
  match(`\\.NaN${wordEnd}|[+-]?∞`, "number"),
];

const names: readonly GrammarRule[] = [
  match(`${wordStart}${packageName}`, "type"),
  match(`(\\.)(${lowercaseName})`, ["punctuation", "function"]),
  match(`${wordStart}${lowercaseName}(?=\\()`, "function"),
];

const symbols: readonly GrammarRule[] = [
  match("[/%*\\-+<>!$&^|?~=]+|\\.{2,}", "operator"),
  match("[()\\[\\]{},:]", "punctuation"),
];

const expression: readonly GrammarRule[] = [
  ...keywords,
  characterLiteral,
  ...strings,
  ...numbers,
  ...names,
  ...symbols,
];

export const bosatsuTokens: Grammar = {
  name: "bosatsu",
  lineComment: "#",
  rules: [comment, ...statements, ...expression],
};
