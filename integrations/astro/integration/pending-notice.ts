import { settings } from "virtual:receipts/settings";
import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import type { PendingRun } from "receipts";

/** Starts a page with a notice about the runs that it shows although they are not public. A page without a layout has no `<body>`. */
export function withPendingNotice(html: string, pending: readonly PendingRun[]): string {
  if (pending.length === 0) return html;
  const start = /<body\b(?:"[^"]*"|[^">])*>/.exec(html) ?? /^(?:<!doctype[^>]*>)?/i.exec(html);
  const at = start ? start.index + start[0].length : 0;
  return html.slice(0, at) + renderNotice(pending) + html.slice(at);
}

function renderNotice(pending: readonly PendingRun[]): string {
  const files = new Map(pending.flatMap((run) => run.files.map((it) => [it.path, it.summary])));
  const links = [...files].map(
    ([file, summary]) =>
      `<li><a style="color: inherit" href="${escapeHtml(`${settings.base}${settings.path}/${file.split("/").map(encodeURIComponent).join("/")}`)}">${escapeHtml(file)}</a> ${escapeHtml(summary)}</li>`,
  );
  const list = `<p>Readers would get all of these files, also the parts that this page omits:</p><ul>${links.join("")}</ul>`;
  return `<aside data-receipts-pending style="padding: 0.5rem 1.5rem; background: #fde68a; color: #000; font: 0.9rem/1.4 system-ui; overflow-wrap: anywhere">
<p><strong>Not public yet.</strong> Only this machine shows the page like this.</p>${files.size > 0 ? list : ""}
${pending.map(({ advice }) => `<p>${escapeHtml(advice)}</p>`).join("")}</aside>`;
}
