import type { Grammar, GrammarRule, TokenClass } from "../../lib/grammar/tokens.ts";

/**
 * A span of a line, from the end of the previous token up to the offset `end` (exclusive). A token without a class is
 * plain text.
 */
export type HighlightToken = { readonly end: number; readonly class: TokenClass | undefined };

type DelimitedRule = Extract<GrammarRule, { readonly tag: "delimited" }>;

/** The delimited regions, such as strings, that are still open at the end of a line, outermost first. */
export type OpenRules = readonly DelimitedRule[];

/**
 * Returns the tokens of one line, which together cover the whole line, and the delimited rules that are still open at
 * its end.
 */
export function tokenizeLine(
  line: string,
  grammar: Grammar,
  open: OpenRules,
): { readonly tokens: readonly HighlightToken[]; readonly open: OpenRules } {
  const tokens: HighlightToken[] = [];
  let stack = open;
  let offset = 0;
  while (offset < line.length) {
    const step = scanNext(line, offset, { grammar, stack });
    tokens.push(...step.tokens);
    offset = step.tokens.at(-1)?.end ?? line.length;
    stack = step.stack;
  }
  return { tokens, open: stack };
}

type TokenizerState = { readonly grammar: Grammar; readonly stack: OpenRules };
type ScanResult = { readonly tokens: readonly HighlightToken[]; readonly stack: OpenRules };

function scanNext(line: string, offset: number, { grammar, stack }: TokenizerState): ScanResult {
  const innermostRule = stack.at(-1);
  const closingEnd =
    innermostRule === undefined ? offset : findMatchEnd(innermostRule.end, line, offset);
  if (innermostRule !== undefined && closingEnd > offset) {
    return {
      tokens: [{ end: closingEnd, class: innermostRule.delimiterClass }],
      stack: stack.slice(0, -1),
    };
  }
  for (const rule of innermostRule === undefined ? grammar.rules : innermostRule.getInnerRules()) {
    const end = findMatchEnd(rule.tag === "match" ? rule.pattern : rule.begin, line, offset);
    if (end === offset) continue;
    if (rule.tag === "match") return { tokens: toTokens(rule, line, offset, end), stack };
    return { tokens: [{ end, class: rule.delimiterClass }], stack: [...stack, rule] };
  }
  const width = (line.codePointAt(offset) ?? 0) > 0xffff ? 2 : 1;
  return { tokens: [{ end: offset + width, class: innermostRule?.contentClass }], stack };
}

function toTokens(
  { token, pattern }: Exclude<GrammarRule, DelimitedRule>,
  line: string,
  offset: number,
  end: number,
): readonly HighlightToken[] {
  if (typeof token === "string") return [{ end, class: token }];
  const indices = getRegexAt(pattern, offset).exec(line)?.indices ?? [];
  const groups = indices.slice(1).map((it): [number, number] => it ?? [offset, offset]);
  const tokens = token.flatMap((name, group): HighlightToken[] => {
    const [from, to] = groups[group] ?? [end, end];
    return [
      { end: from, class: undefined },
      { end: to, class: name },
    ];
  });
  return [...tokens, { end, class: undefined }];
}

/** Returns the end of a pattern's match at `offset`, or `offset` itself if there is no match. */
function findMatchEnd(pattern: string, line: string, offset: number): number {
  const regex = getRegexAt(pattern, offset);
  return regex.test(line) ? regex.lastIndex : offset;
}

const regexCache = new Map<string, RegExp>();

function getRegexAt(pattern: string, offset: number): RegExp {
  let regex = regexCache.get(pattern);
  if (regex === undefined) {
    regex = new RegExp(pattern, "dyu");
    regexCache.set(pattern, regex);
  }
  regex.lastIndex = offset;
  return regex;
}
