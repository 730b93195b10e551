import { type Grammar, match } from "./tokens.ts";

const stringPattern = '"(?:[^"\\\\]|\\\\.)*"?';

/** The tokens of JSON, for the editor and for files that pages print. */
export const jsonTokens: Grammar = {
  name: "json",
  rules: [
    match(`${stringPattern}(?=[ \\t]*:)`, "key"),
    match(stringPattern, "string"),
    match("-?[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]+)?", "number"),
    match("true|false|null", "constant"),
    match("[\\[\\]{},:]", "punctuation"),
  ],
};
