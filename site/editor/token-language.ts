import { StreamLanguage } from "@codemirror/language";
import { type Tag, tags } from "@lezer/highlight";
import type { Grammar, TokenClass } from "../../lib/grammar/tokens.ts";
import { type HighlightToken, type OpenRules, tokenizeLine } from "../highlight/tokenize.ts";

/** The editor's highlighting tag for each token class. */
export const tagByTokenClass: Readonly<Record<TokenClass, Tag>> = {
  comment: tags.comment,
  keyword: tags.keyword,
  constant: tags.bool,
  type: tags.typeName,
  string: tags.string,
  escape: tags.escape,
  number: tags.number,
  function: tags.function(tags.name),
  key: tags.propertyName,
  operator: tags.operator,
  punctuation: tags.punctuation,
};

type TokenizerState = {
  /** The constructs, such as strings, that are still open from one line to the next. */
  open: OpenRules;
  // The tokens of the current line.
  lineTokens: readonly HighlightToken[];
  nextTokenIndex: number;
};

/** Adapts a grammar to the editor. Tokenizes each line at its start, then returns one token at a time. */
export function createStreamLanguage(grammar: Grammar): StreamLanguage<TokenizerState> {
  return StreamLanguage.define<TokenizerState>({
    name: grammar.name,
    startState: () => ({ open: [], lineTokens: [], nextTokenIndex: 0 }),
    copyState: (state) => ({ ...state }),
    tokenTable: Object.fromEntries(Object.entries(tagByTokenClass)),
    languageData:
      grammar.lineComment === undefined ? {} : { commentTokens: { line: grammar.lineComment } },
    token(stream, state) {
      if (stream.sol()) {
        const { tokens, open } = tokenizeLine(stream.string, grammar, state.open);
        Object.assign(state, { lineTokens: tokens, nextTokenIndex: 0, open });
      }
      let token = state.lineTokens[state.nextTokenIndex];
      while (token !== undefined && token.end <= stream.pos) {
        state.nextTokenIndex += 1;
        token = state.lineTokens[state.nextTokenIndex];
      }
      if (token === undefined) {
        stream.skipToEnd();
        return null;
      }
      stream.pos = token.end;
      return token.class ?? null;
    },
  });
}
