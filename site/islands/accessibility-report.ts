import { accessibilityMessages } from "../i18n/en/accessibility.ts";
import { defineWidget, pageLanguage } from "./widget/define.ts";
import { element, showStatus } from "./widget/elements.ts";
import { fetchText } from "./widget/load.ts";

// The accessibility report is generated from the built pages. It cannot be embedded in one of them, so this widget
// fetches it.

type AccessibilityReport = {
  /** The version of axe-core that checked the pages. */
  readonly axe: string;
  readonly pages: readonly {
    readonly passes: number;
    readonly violations: readonly unknown[];
    /** The rules that axe-core could not decide, which need a manual review. */
    readonly undecided: readonly string[];
  }[];
};

const messages = accessibilityMessages[pageLanguage];

defineWidget(
  "accessibility-report",
  (host) => void showReport(host).catch(() => showStatus(host, messages.noReport)),
);

async function showReport(host: HTMLElement): Promise<void> {
  const { report: href = "", execution = "" } = host.dataset;
  // Not every build produces a report, so check the list of published files first.
  const { files }: { files: { name: string }[] } = JSON.parse(await fetchText(execution));
  if (!files.some(({ name }) => href.endsWith(`/${name}`)))
    return showStatus(host, messages.noReport);
  showStatus(
    host,
    ...formatSummary(JSON.parse(await fetchText(href))),
    element("a", { href }, messages.downloadReport),
  );
}

function formatSummary({ axe, pages }: AccessibilityReport): readonly string[] {
  const sum = (count: (page: AccessibilityReport["pages"][number]) => number) =>
    String(pages.reduce((total, page) => total + count(page), 0));
  const undecided = [...new Set(pages.flatMap((page) => page.undecided))].sort();
  const text = messages.summary(
    String(pages.length),
    sum(({ passes }) => passes),
    sum(({ violations }) => violations.length),
    axe,
  );
  return undecided.length === 0
    ? [text]
    : [text, `${messages.needsReview} ${undecided.join(", ")}`];
}
