import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import { buildAnchor } from "receipts/presentation/anchor.ts";
import type { Messages } from "receipts/presentation/language/english.ts";
import { interpolate } from "receipts/presentation/language/messages.ts";

/**
 * Renders the result of `parsePreviewTree` as the HTML of a collapsible tree with the root expanded. Each value has a
 * linkable id. A recursive component would be much slower, because an output can have thousands of values.
 */
export function renderJsonTree(tree: unknown, file: string, messages: Messages): string {
  const renderNode = (value: unknown, id: string, key?: string): string => {
    const label = key === undefined ? "" : `<b>${escapeHtml(key)}</b> `;
    const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
    if (entries.length === 0) return renderLeaf(value, id, label);
    const [left, right] = Array.isArray(value) ? "[]" : "{}";
    const count = entries.length;
    const size = escapeHtml(
      interpolate(count === 1 ? messages.entry : messages.entries, { count }),
    );
    return [
      `<details${key === undefined ? " open" : ""} id="${escapeHtml(id)}">`,
      `<summary>${label}${left}<span>${size}</span>${right}</summary>`,
      ...entries.map(([name, child]) => renderNode(child, buildAnchor(id, name), name)),
      "</details>",
    ].join("");
  };
  return renderNode(tree, buildAnchor(file));
}

function renderLeaf(value: unknown, id: string, label: string): string {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  const kind = text.startsWith('"') ? ' class="receipts-string"' : "";
  return `<div${kind} id="${escapeHtml(id)}">${label}${escapeHtml(text)}</div>`;
}
