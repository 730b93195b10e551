import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import { type HtmlToken, tokenizeHtml } from "../audit/standalone/html.ts";
import type { Messages } from "../presentation/language/english.ts";
import { interpolate } from "../presentation/language/messages.ts";
import type { PageCorrection } from "./page-corrections.ts";
import type { Quotation } from "./shown-changes.ts";

type Tag = Extract<HtmlToken, { kind: "tag" }>;

/** With more values, the last line of a correction is a fold that has the rest. */
const unfoldedValuesMax = 5;

/** Inserts a note under the page's title. It has no marks, so every audit takes it for prose. */
export function insertNote(
  html: string,
  corrections: readonly PageCorrection[],
  language: string,
  messages: Messages,
): string {
  const title = escapeHtml(messages.correctionsTitle);
  const items = corrections.map((each) => renderCorrection(each, language, messages)).join("");
  const note = `<div class="receipts-corrections not-content" role="note"><strong>${title}</strong><ul>${items}</ul></div>`;
  const at = findPlace(html);
  return html.slice(0, at) + note + html.slice(at);
}

function renderCorrection(
  { date, reason, quotations }: PageCorrection,
  language: string,
  messages: Messages,
): string {
  const format = new Intl.DateTimeFormat(language, { dateStyle: "long", timeZone: "UTC" });
  const lines = quotations.map(renderQuotation);
  const folded = lines.length > unfoldedValuesMax ? lines.splice(unfoldedValuesMax - 1) : [];
  const more = escapeHtml(interpolate(messages.more, { count: folded.length }));
  if (folded.length > 0)
    lines.push(`<details><summary>${more}</summary>${folded.join("")}</details>`);
  const time = `<time datetime="${date}">${format.format(new Date(date))}</time>`;
  return `<li>${time} <div><p>${escapeHtml(reason)}</p>${lines.join("")}</div></li>`;
}

function renderQuotation({ label, before, after }: Quotation): string {
  const start = label && `${escapeHtml(label)}: `;
  return `<p>${start}<del>${escapeHtml(before)}</del> → <ins>${escapeHtml(after)}</ins></p>`;
}

/** Returns the offset after the title or the header around it. A heading before `<main>` is the site's name. */
function findPlace(html: string): number {
  const tags = tokenizeHtml(html).filter((token) => token.kind === "tag");
  const find = (list: readonly Tag[], name: string) => list.findIndex((tag) => tag.name === name);
  const top = ["main", "article", "body"].map((name) => find(tags, name)).find((at) => at >= 0);
  const content = tags.slice(top);
  const title = find(content, "/h1");
  if (title < 0) return content[0]?.end ?? 0;
  const isInHeader =
    content.slice(0, title).findLast(({ name }) => /^\/?header$/.test(name))?.name === "header";
  const rest = content.slice(title);
  return rest[isInHeader ? Math.max(find(rest, "/header"), 0) : 0]?.end ?? 0;
}
