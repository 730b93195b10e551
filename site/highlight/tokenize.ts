import type { Grammar, Rule, TokenClass } from "./tokens.ts";

/** A stretch of a line that ends before `end`; without a class it looks like plain text. */
export type Token = { readonly end: number; readonly class: TokenClass | undefined };

type Between = Extract<Rule, { readonly tag: "between" }>;

/** The constructs that are open at the end of a line, outermost first. */
export type Open = readonly Between[];

/** Returns the tokens of one line, which together cover it, and what is open after it. */
export function tokenizeLine(
  line: string,
  grammar: Grammar,
  open: Open,
): { readonly tokens: readonly Token[]; readonly open: Open } {
  const tokens: Token[] = [];
  let stack = open;
  let at = 0;
  while (at < line.length) {
    const step = stepAt(line, at, { grammar, stack });
    tokens.push(...step.tokens);
    at = step.tokens.at(-1)?.end ?? line.length;
    stack = step.stack;
  }
  return { tokens, open: stack };
}

type TokenizerState = { readonly grammar: Grammar; readonly stack: Open };
type Step = { readonly tokens: readonly Token[]; readonly stack: Open };

function stepAt(line: string, at: number, { grammar, stack }: TokenizerState): Step {
  const top = stack.at(-1);
  const closing = top === undefined ? at : endOfMatch(top.end, line, at);
  if (top !== undefined && closing > at) {
    return { tokens: [{ end: closing, class: top.ends }], stack: stack.slice(0, -1) };
  }
  for (const rule of top === undefined ? grammar.rules : top.inside()) {
    const end = endOfMatch(rule.tag === "match" ? rule.pattern : rule.begin, line, at);
    if (end === at) continue;
    if (rule.tag === "match") return { tokens: tokensOf(rule, line, at, end), stack };
    return { tokens: [{ end, class: rule.ends }], stack: [...stack, rule] };
  }
  const width = (line.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;
  return { tokens: [{ end: at + width, class: top?.content }], stack };
}

function tokensOf(
  { token, pattern }: Exclude<Rule, Between>,
  line: string,
  at: number,
  end: number,
): readonly Token[] {
  if (typeof token === "string") return [{ end, class: token }];
  const indices = regexAt(pattern, at).exec(line)?.indices ?? [];
  const groups = indices.slice(1).map((it): [number, number] => it ?? [at, at]);
  const tokens = token.flatMap((name, group): Token[] => {
    const [from, to] = groups[group] ?? [end, end];
    return [
      { end: from, class: undefined },
      { end: to, class: name },
    ];
  });
  return [...tokens, { end, class: undefined }];
}

/** Returns where a pattern's match at `at` ends, or `at` itself when there is none. */
function endOfMatch(pattern: string, line: string, at: number): number {
  const regex = regexAt(pattern, at);
  return regex.test(line) ? regex.lastIndex : at;
}

const compiled = new Map<string, RegExp>();

function regexAt(pattern: string, at: number): RegExp {
  let regex = compiled.get(pattern);
  if (regex === undefined) {
    regex = new RegExp(pattern, "dyu");
    compiled.set(pattern, regex);
  }
  regex.lastIndex = at;
  return regex;
}
