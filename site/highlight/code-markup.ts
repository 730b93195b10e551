import { element, type Markup } from "../markup/markup.ts";
import { type HighlightRole, roleByTokenClass } from "./roles.ts";
import { type HighlightToken, type OpenRules, tokenizeLine } from "./tokenize.ts";
import type { Grammar } from "./tokens.ts";

/**
 * Returns a block of code in the editor's colours. Pages print megabytes of JSON and Bosatsu: this is quicker
 * than the general highlighter and makes fewer elements. `anchor` numbers the lines as `lineNumbers` does.
 */
export function renderCodeMarkup(text: string, grammar: Grammar, anchor?: string): Markup {
  // JSON has no plain text, so the block takes the colour of its punctuation, which then needs no elements.
  const inherited = grammar.name === "json" ? "punctuation" : undefined;
  let open: OpenRules = [];
  const lines = text
    .replace(/\r?\n$/, "")
    .split(/\r?\n/)
    .map((line, index) => {
      const tokenized = tokenizeLine(line, grammar, open);
      open = tokenized.open;
      const coloured = mergeTokens(line, tokenized.tokens).map(({ role, text: part }) =>
        role === undefined || role === inherited
          ? part
          : element("span", { class: `c-${role}` }, part),
      );
      return [
        index > 0 ? "\n" : "",
        anchor === undefined ? coloured : addLineNumber(coloured, anchor, index + 1),
      ];
    });
  return element(
    "pre",
    { class: anchor !== undefined && "numbered", tabindex: 0, "data-language": grammar.name },
    element("code", { class: inherited && `c-${inherited}` }, lines),
  );
}

type RoleSpan = { readonly role: HighlightRole | undefined; text: string };

/** Joins neighbouring tokens of one role. */
function mergeTokens(line: string, tokens: readonly HighlightToken[]): readonly RoleSpan[] {
  const joined: RoleSpan[] = [];
  let from = 0;
  for (const { end, class: name } of tokens) {
    if (end <= from) continue;
    const role = name && roleByTokenClass[name];
    const last = joined.at(-1);
    if (last !== undefined && last.role === role) last.text += line.slice(from, end);
    else joined.push({ role, text: line.slice(from, end) });
    from = end;
  }
  return joined;
}

function addLineNumber(line: Markup, anchor: string, number: number): Markup {
  const id = anchor === "" ? `L${number}` : `${anchor}-L${number}`;
  const link = { class: "number", href: `#${id}`, tabindex: -1, "aria-hidden": "true" };
  return element("span", { class: "line", id }, element("a", link, String(number)), line);
}
