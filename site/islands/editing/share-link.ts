import { editingMessages } from "../../i18n/en/editing.ts";
import { pageLanguage } from "../widget/define.ts";
import { getInsecureContextMessage } from "../widget/secure-origin.ts";

/** Writes a fragment into the URL and copies the link. Returns the message for the reader. */
export async function copyShareLink(fragment: string | undefined): Promise<string> {
  const messages = editingMessages[pageLanguage];
  if (fragment === undefined) return messages.linkTooLong;
  saveToUrl(fragment);
  const url = location.href;
  try {
    await navigator.clipboard.writeText(url);
    return messages.copied;
  } catch {
    return `${getInsecureContextMessage() ?? ""} ${messages.clipboardBlocked(url)}`.trim();
  }
}

/** Writes a widget's state into the URL, unless it was too large to encode. */
export function saveToUrl(fragment: string | undefined): void {
  if (fragment !== undefined) history.replaceState(history.state, "", `#${fragment}`);
}
