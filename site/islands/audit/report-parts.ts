import { auditWords } from "../../i18n/audit-words.ts";
import { pageLanguage } from "../widget/define.ts";
import { button, buttonRow, element } from "../widget/elements.ts";
import { insecureReason } from "../widget/secure-origin.ts";
import type { AuditModule } from "./audit-module.ts";
import type { Checked } from "./check.ts";
import { reportJson, reportText } from "./summary.ts";

const words = auditWords[pageLanguage];

/** Creates the list of what was not checked, and the buttons that copy the report. */
export function reportParts(checked: Checked, module: AuditModule): readonly HTMLElement[] {
  const { report } = checked;
  const sentences: Readonly<Record<string, (manifest: string, execution: string) => string>> =
    words.gaps;
  const gaps = report.notChecked.map(({ gap, sentence }) => {
    const own = sentences[gap]?.(report.manifest ?? "–", report.execution ?? "–");
    return element("li", { lang: own === undefined && "en" }, own ?? sentence);
  });
  const agent = navigator.userAgent;
  return [
    element("h2", "", words.notChecked),
    element("ul", "not-checked", ...gaps),
    copyButtons([
      [words.copyText, () => reportText(checked, module, agent)],
      [words.copyJson, () => reportJson(checked, agent)],
    ]),
  ];
}

/** Creates a copy button for each text. If the clipboard refuses, it shows the text selected instead. */
function copyButtons(
  texts: readonly (readonly [label: string, text: () => string])[],
): HTMLElement {
  const status = element("p", { role: "status" });
  const byHand = element("textarea", { readonly: true, rows: 12, "aria-label": words.notCopied });
  byHand.hidden = true;
  const copy = async (text: string) => {
    try {
      await navigator.clipboard.writeText(text);
      byHand.hidden = true;
      status.textContent = words.copied;
    } catch {
      byHand.value = text;
      byHand.hidden = false;
      byHand.select();
      status.textContent = [insecureReason() ?? "", words.notCopied]
        .join(words.betweenSentences)
        .trim();
    }
  };
  const buttons = texts.map(([label, text]) => button(label, "", () => void copy(text())));
  return element("div", "", buttonRow(buttons), status, byHand);
}
