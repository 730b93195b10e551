import { editingWords } from "../../i18n/editing-words.ts";
import { pageLanguage } from "../widget/define.ts";
import { insecureReason } from "../widget/secure-origin.ts";

/** Writes a fragment into the address and copies the link. Returns the message for the reader. */
export async function shareLink(fragment: string | undefined): Promise<string> {
  const words = editingWords[pageLanguage];
  if (fragment === undefined) return words.linkTooLong;
  keepInAddress(fragment);
  const address = location.href;
  try {
    await navigator.clipboard.writeText(address);
    return words.copied;
  } catch {
    return `${insecureReason() ?? ""} ${words.linkHere(address)}`.trim();
  }
}

/** Writes a widget's state into the address, unless it was too large to encode. */
export function keepInAddress(fragment: string | undefined): void {
  if (fragment !== undefined) history.replaceState(history.state, "", `#${fragment}`);
}
