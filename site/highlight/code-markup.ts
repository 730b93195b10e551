import { element, type Markup } from "@receipts/markup/markup.ts";
import type { Grammar } from "../../lib/grammar/tokens.ts";
import { type HighlightRole, roleByTokenClass } from "./roles.ts";
import { type HighlightToken, type OpenRules, tokenizeLine } from "./tokenize.ts";

/**
 * Renders a block of code with the editor's tokenizer. Pages show megabytes of JSON and Bosatsu, and this tokenizer is
 * faster than Shiki and creates fewer elements. If `anchor` is given, the lines are numbered and get ids with that
 * prefix.
 */
export function renderCodeMarkup(text: string, grammar: Grammar, anchor?: string): Markup {
  // Every character of JSON is highlighted, so the whole block takes the punctuation colour, and punctuation needs no
  // spans of its own.
  const inheritedRole = grammar.name === "json" ? "punctuation" : undefined;
  let openRules: OpenRules = [];
  const lines = text
    .replace(/\r?\n$/, "")
    .split(/\r?\n/)
    .map((line, index) => {
      const tokenized = tokenizeLine(line, grammar, openRules);
      openRules = tokenized.open;
      const spans = mergeTokens(line, tokenized.tokens).map(({ role, text: part }) =>
        role === undefined || role === inheritedRole
          ? part
          : element("span", { class: `c-${role}` }, part),
      );
      return [
        index > 0 ? "\n" : "",
        anchor === undefined ? spans : addLineNumber(spans, anchor, index + 1),
      ];
    });
  return element(
    "pre",
    { class: anchor !== undefined && "numbered", tabindex: 0, "data-language": grammar.name },
    element("code", { class: inheritedRole && `c-${inheritedRole}` }, lines),
  );
}

type RoleSpan = { readonly role: HighlightRole | undefined; text: string };

/** Merges adjacent tokens that have the same highlighting role. */
function mergeTokens(line: string, tokens: readonly HighlightToken[]): readonly RoleSpan[] {
  const merged: RoleSpan[] = [];
  let from = 0;
  for (const { end, class: name } of tokens) {
    if (end <= from) continue;
    const role = name && roleByTokenClass[name];
    const last = merged.at(-1);
    if (last !== undefined && last.role === role) last.text += line.slice(from, end);
    else merged.push({ role, text: line.slice(from, end) });
    from = end;
  }
  return merged;
}

function addLineNumber(line: Markup, anchor: string, number: number): Markup {
  const id = anchor === "" ? `L${number}` : `${anchor}-L${number}`;
  const link = { class: "number", href: `#${id}`, tabindex: -1, "aria-hidden": "true" };
  return element("span", { class: "line", id }, element("a", link, String(number)), line);
}
