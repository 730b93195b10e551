import { element, type Markup } from "../markup/markup.ts";
import { type Role, roleOfClass } from "./roles.ts";
import { type Open, type Token, tokenizeLine } from "./tokenize.ts";
import type { Grammar } from "./tokens.ts";

/**
 * Returns a block of code in the editor's colours. Pages print megabytes of JSON and Bosatsu: this is quicker
 * than the general highlighter and makes fewer elements. `anchor` numbers the lines as `lineNumbers` does.
 */
export function codeMarkup(text: string, grammar: Grammar, anchor?: string): Markup {
  // JSON has no plain text, so the block takes the colour of its punctuation, which then needs no elements.
  const inherited = grammar.name === "json" ? "punctuation" : undefined;
  let open: Open = [];
  const lines = text
    .replace(/\r?\n$/, "")
    .split(/\r?\n/)
    .map((line, at) => {
      const read = tokenizeLine(line, grammar, open);
      open = read.open;
      const coloured = stretches(line, read.tokens).map(({ role, text: part }) =>
        role === undefined || role === inherited
          ? part
          : element("span", { class: `c-${role}` }, part),
      );
      return [
        at > 0 ? "\n" : "",
        anchor === undefined ? coloured : numbered(coloured, anchor, at + 1),
      ];
    });
  return element(
    "pre",
    { class: anchor !== undefined && "numbered", tabindex: 0, "data-language": grammar.name },
    element("code", { class: inherited && `c-${inherited}` }, lines),
  );
}

type Stretch = { readonly role: Role | undefined; text: string };

/** Joins neighbouring tokens of one role. */
function stretches(line: string, tokens: readonly Token[]): readonly Stretch[] {
  const joined: Stretch[] = [];
  let from = 0;
  for (const { end, class: name } of tokens) {
    if (end <= from) continue;
    const role = name && roleOfClass[name];
    const last = joined.at(-1);
    if (last !== undefined && last.role === role) last.text += line.slice(from, end);
    else joined.push({ role, text: line.slice(from, end) });
    from = end;
  }
  return joined;
}

function numbered(line: Markup, anchor: string, number: number): Markup {
  const id = anchor === "" ? `L${number}` : `${anchor}-L${number}`;
  const link = { class: "number", href: `#${id}`, tabindex: -1, "aria-hidden": "true" };
  return element("span", { class: "line", id }, element("a", link, String(number)), line);
}
