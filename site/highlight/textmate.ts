import type { ShikiConfig } from "@astrojs/markdown-remark";
import type { Grammar, GrammarRule, TokenClass } from "./tokens.ts";

export type LanguageDefinition = Exclude<NonNullable<ShikiConfig["langs"]>[number], string>;
type Pattern = NonNullable<LanguageDefinition["patterns"]>[number];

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

/** Converts a grammar to TextMate form, for the build's highlighter. */
export function toTextMate({ name, rules }: Grammar): LanguageDefinition {
  const repository: Record<string, Pattern> = {};
  const names = new Map<readonly GrammarRule[], string>();
  const include = (inside: readonly GrammarRule[]): Pattern => {
    const existingKey = names.get(inside);
    const key = existingKey ?? `inside-${names.size}`;
    if (existingKey === undefined) {
      // Register the name first, because the rules are recursive: a string can contain a string.
      names.set(inside, key);
      repository[key] = { patterns: inside.map((rule) => toPattern(rule, name, include)) };
    }
    return { include: `#${key}` };
  };
  const patterns = [include(rules)];
  return { name, scopeName: `source.${name}`, patterns, repository };
}

function toPattern(
  rule: GrammarRule,
  language: string,
  include: (inside: readonly GrammarRule[]) => Pattern,
): Pattern {
  const scope = (token: TokenClass) => ({ name: `${scopes[token]}.${language}` });
  if (rule.tag === "match") {
    const { pattern: match, token } = rule;
    if (typeof token === "string") return { match, ...scope(token) };
    return { match, captures: toCaptures(token.map(scope)) };
  }
  const { begin, end, delimiterClass, content, inside } = rule;
  const captures = { 0: scope(delimiterClass) };
  return {
    begin,
    end,
    beginCaptures: captures,
    endCaptures: captures,
    contentName: content === undefined ? `meta.embedded.${language}` : scope(content).name,
    patterns: [include(inside())],
  };
}

function toCaptures<Item>(items: readonly Item[]): Record<string, Item> {
  return Object.fromEntries(items.map((item, index) => [String(index + 1), item]));
}
