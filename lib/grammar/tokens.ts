/** The kinds of token that highlighting distinguishes. */
export type TokenClass =
  | "comment"
  | "keyword"
  | "constant"
  | "type"
  | "string"
  | "escape"
  | "number"
  | "function"
  | "key"
  | "operator"
  | "punctuation";

/**
 * A grammar rule. At each position in a line, the first rule that matches applies. Patterns are regular expressions
 * without flags. They must mean the same in JavaScript and Oniguruma, and must not match the empty string.
 */
export type GrammarRule =
  | {
      readonly tag: "match";
      readonly pattern: string;
      /** The class of the whole match, or one class for each capture group. */
      readonly token: TokenClass | readonly TokenClass[];
    }
  | {
      /** A delimited region, which may span several lines. */
      readonly tag: "delimited";
      readonly begin: string;
      readonly end: string;
      /** The class of the two delimiters. */
      readonly delimiterClass: TokenClass;
      /** The class of inner text that matches no rule; undefined for interpolated code. */
      readonly contentClass: TokenClass | undefined;
      /** Returns the rules that apply inside the region. It is a function because the rules can be recursive. */
      readonly getInnerRules: () => readonly GrammarRule[];
    };

export type Grammar = {
  readonly name: string;
  /** The prefix of a line comment, if the language has them. */
  readonly lineComment?: string;
  readonly rules: readonly GrammarRule[];
};

export function match(pattern: string, token: TokenClass | readonly TokenClass[]): GrammarRule {
  return { tag: "match", pattern, token };
}
