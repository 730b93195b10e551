import type { Grammar, GrammarRule, TokenClass } from "./tokens.ts";

/** The parts of a TextMate grammar that we use. */
export type LanguageDefinition = {
  name: string;
  scopeName: string;
  patterns: Pattern[];
  repository: Record<string, Pattern>;
};

type Captures = Record<string, { name: string }>;

type Pattern = {
  name?: string;
  contentName?: string;
  include?: string;
  match?: string;
  begin?: string;
  end?: string;
  captures?: Captures;
  beginCaptures?: Captures;
  endCaptures?: Captures;
  patterns?: Pattern[];
};

/** The TextMate scope of each token class. */
const scopes: Readonly<Record<TokenClass, string>> = {
  comment: "comment.line",
  keyword: "keyword.control",
  constant: "constant.language",
  type: "entity.name.type",
  string: "string.quoted",
  escape: "constant.character.escape",
  number: "constant.numeric",
  function: "entity.name.function",
  key: "support.type.property-name",
  operator: "keyword.operator",
  punctuation: "punctuation.separator",
};

/** Converts a grammar to TextMate form, for editors and highlighters. */
export function toTextMate({ name, rules }: Grammar): LanguageDefinition {
  const repository: Record<string, Pattern> = {};
  const keyByRules = new Map<readonly GrammarRule[], string>();
  const include = (innerRules: readonly GrammarRule[]): Pattern => {
    const existingKey = keyByRules.get(innerRules);
    const key = existingKey ?? `inside-${keyByRules.size}`;
    if (existingKey === undefined) {
      // Register the name first, because the rules are recursive: a string can contain a string.
      keyByRules.set(innerRules, key);
      repository[key] = { patterns: innerRules.map((rule) => toPattern(rule, name, include)) };
    }
    return { include: `#${key}` };
  };
  const patterns = [include(rules)];
  return { name, scopeName: `source.${name}`, patterns, repository };
}

function toPattern(
  rule: GrammarRule,
  language: string,
  include: (innerRules: readonly GrammarRule[]) => Pattern,
): Pattern {
  const toScope = (token: TokenClass) => ({ name: `${scopes[token]}.${language}` });
  if (rule.tag === "match") {
    const { pattern: match, token } = rule;
    if (typeof token === "string") return { match, ...toScope(token) };
    return { match, captures: toCaptures(token.map(toScope)) };
  }
  const { begin, end, delimiterClass, contentClass, getInnerRules: innerRules } = rule;
  const captures = { 0: toScope(delimiterClass) };
  return {
    begin,
    end,
    beginCaptures: captures,
    endCaptures: captures,
    contentName:
      contentClass === undefined ? `meta.embedded.${language}` : toScope(contentClass).name,
    patterns: [include(innerRules())],
  };
}

function toCaptures<Item>(items: readonly Item[]): Record<string, Item> {
  return Object.fromEntries(items.map((item, index) => [String(index + 1), item]));
}
