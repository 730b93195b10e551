import type { EntryContent } from "../import-export/entry-content.ts";
import type { StoredEntry } from "../import-export/matching/stored-entries.ts";
import { formatMoney } from "../messages/problem-messages.ts";

export function formatStoredEntry({ current }: StoredEntry): string {
  return current === undefined ? "" : formatContent(current);
}

export function formatContent({ kind, day, title, cost, currency }: EntryContent): string {
  return `${day} ${title || kind}, ${formatMoney(cost, currency)}`;
}
