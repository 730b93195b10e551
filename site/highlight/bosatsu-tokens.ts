import { type Grammar, type GrammarRule, match } from "./tokens.ts";

/**
 * The Bosatsu token grammar, from which both the build's and the editor's highlighters are derived. A test checks it
 * against the language's own parser on every source in the repository.
 */

const word = "[A-Za-z0-9_]";
const start = `(?<!${word})`;
const end = `(?!${word})`;
const gap = "[ \\t]+";
const lower = `[a-z]${word}*`;
const upper = `[A-Z]${word}*`;
const packageName = `${upper}(?:/${upper})*`;
const operatorCharacter = "[/%*\\-+<>!$&^|?~.=]";

const oneOf = (...keywords: readonly string[]) => `${start}(?:${keywords.join("|")})${end}`;

const comment = match("#.*$", "comment");

/** At the start of a line these words are always keywords. */
const statements: readonly GrammarRule[] = [
  match(`^(package)${gap}(${packageName})`, ["keyword", "type"]),
  match(`^(from)${gap}(${packageName})${gap}(import)${end}`, ["keyword", "type", "keyword"]),
  match(`${start}(def)${gap}(operator)${gap}(${operatorCharacter}+)`, [
    "keyword",
    "keyword",
    "function",
  ]),
  match(`${start}(def)${gap}(${lower}|\`[^\`]*\`)`, ["keyword", "function"]),
  match(`${start}(struct|enum)${gap}(${upper})`, ["keyword", "type"]),
  match(`^${lower}(?=[ \\t]*(?::[^=]*)?=(?!${operatorCharacter}))`, "function"),
];

/** Most of these words differ from names only by what follows them. */
const keywords: readonly GrammarRule[] = [
  match(`${oneOf("export", "exposes")}(?=[ \\t]*[(A-Za-z\`])`, "keyword"),
  match(
    `${oneOf("if", "elif", "else", "match", "case", "recur", "loop", "matches", "for", "in", "as")}(?=[ \\t:]|$)`,
    "keyword",
  ),
  match(
    `${oneOf("external", "forall", "exists", "operator", "struct", "enum", "def", "type")}(?=[ \\t])`,
    "keyword",
  ),
  match(oneOf("True", "False"), "constant"),
];

const character = match(`\\.(?:'(?:\\\\.[^']*|[^'\\\\])'|"(?:\\\\.[^"]*|[^"\\\\])")`, "string");

const stringRules: readonly GrammarRule[] = [
  match("\\\\(?:o[0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|.|$)", "escape"),
  {
    tag: "between",
    begin: "\\$\\.?\\{",
    end: "\\}",
    delimiterClass: "punctuation",
    content: undefined,
    inside: () => expression,
  },
];

const strings = ['"', "'"].map(
  (quote): GrammarRule => ({
    tag: "between",
    begin: quote,
    end: quote,
    delimiterClass: "string",
    content: "string",
    inside: () => stringRules,
  }),
);

const notInName = `(?<![${"A-Za-z0-9_"}.])`;

const numbers: readonly GrammarRule[] = [
  match(`${notInName}[+-]?0(?:[xX][_0-9a-fA-F]+|[oO][_0-7]+|[bB][_01]+)${end}`, "number"),
  match(
    `${notInName}[+-]?(?:[0-9][0-9_]*(?:\\.(?:[0-9][0-9_]*)?(?=[^a-z\`(]|[eE][+-]?[0-9]|$))?|\\.[0-9][0-9_]*)(?:[eE][+-]?[0-9][0-9_]*)?`,
    "number",
  ),
  match(`\\.NaN${end}|[+-]?∞`, "number"),
];

const names: readonly GrammarRule[] = [
  match(`${start}${packageName}`, "type"),
  match(`(\\.)(${lower})`, ["punctuation", "function"]),
  match(`${start}${lower}(?=\\()`, "function"),
];

const symbols: readonly GrammarRule[] = [
  match("[/%*\\-+<>!$&^|?~=]+|\\.{2,}", "operator"),
  match("[()\\[\\]{},:]", "punctuation"),
];

const expression: readonly GrammarRule[] = [
  ...keywords,
  character,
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
