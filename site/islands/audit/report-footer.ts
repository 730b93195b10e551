import { auditMessages } from "../../i18n/en/audit.ts";
import { pageLanguage } from "../widget/define.ts";
import { button, buttonRow, element } from "../widget/elements.ts";
import { getInsecureContextMessage } from "../widget/secure-origin.ts";
import type { AuditModule } from "./audit-module.ts";
import type { BrowserAuditResult } from "./run-checks.ts";
import { formatReportJson, formatReportText } from "./summary.ts";

const messages = auditMessages[pageLanguage];

/** Creates the list of what was not checked, and the buttons that copy the report. */
export function createReportFooter(
  result: BrowserAuditResult,
  module: AuditModule,
): readonly HTMLElement[] {
  const { report } = result;
  const uncheckedItemFormatters: Readonly<
    Record<string, (manifest: string, execution: string) => string>
  > = messages.uncheckedAspects;
  const items = report.notChecked.map(({ gap: itemId, sentence: englishMessage }) => {
    const translated = uncheckedItemFormatters[itemId]?.(
      report.manifest ?? "–",
      report.execution ?? "–",
    );
    return [translated ?? englishMessage, translated === undefined && "en"] as const;
  });
  // The report has a gap for each recorded run, and they share one translation.
  const uncheckedItems = [...new Map(items)].map(([text, lang]) => element("li", { lang }, text));
  const userAgent = navigator.userAgent;
  return [
    element("h2", "", messages.notChecked),
    element("ul", "not-checked", ...uncheckedItems),
    createCopyButtons([
      [messages.copyText, () => formatReportText(result, module, userAgent)],
      [messages.copyJson, () => formatReportJson(result, userAgent)],
    ]),
  ];
}

/** Creates a copy button for each text. If the clipboard is unavailable, the button shows the text selected instead. */
function createCopyButtons(
  texts: readonly (readonly [label: string, text: () => string])[],
): HTMLElement {
  const status = element("p", { role: "status" });
  const fallbackTextarea = element("textarea", {
    readonly: true,
    rows: 12,
    "aria-label": messages.clipboardBlocked,
  });
  fallbackTextarea.hidden = true;
  const copy = async (text: string) => {
    try {
      await navigator.clipboard.writeText(text);
      fallbackTextarea.hidden = true;
      status.textContent = messages.copied;
    } catch {
      fallbackTextarea.value = text;
      fallbackTextarea.hidden = false;
      fallbackTextarea.select();
      status.textContent = [getInsecureContextMessage() ?? "", messages.clipboardBlocked]
        .join(messages.sentenceSeparator)
        .trim();
    }
  };
  const buttons = texts.map(([label, text]) => button(label, "", () => void copy(text())));
  return element("div", "", buttonRow(buttons), status, fallbackTextarea);
}
