import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import type { Verification } from "@receipts/formats/ledger/verification.ts";
import { createVerdictBadge, element, type Markup, withSources } from "@receipts/markup/markup.ts";
import { cell, columnHead, scrollable, table } from "@receipts/markup/table.ts";
import { viewScroll } from "../view-scroll.ts";
import type { LedgerText } from "./english.ts";
import { buildVerificationRows, type VerificationRow } from "./verification-rows.ts";

type ReportOptions = {
  readonly messages: LedgerText;
  /** Supplies the names of members and the decimals of currencies. */
  readonly snapshot: LedgerSnapshot | undefined;
  /** Renders the length of the list at a pointer. */
  readonly renderCount: (pointer: string) => Markup;
};

/** Renders the findings of a verification, followed by a folded list of the checks that found nothing. */
export function renderVerifyReport(
  verification: Verification,
  { messages, snapshot, renderCount }: ReportOptions,
): Markup {
  const checks = buildVerificationRows(verification, messages, snapshot);
  const failed = checks.filter(({ findings }) => findings.length > 0);
  const passed = checks.filter(({ findings }) => findings.length === 0);
  const { journals, postings, balances } = verification.scanned;
  const caption = messages.report;
  const head = [messages.check, messages.findingsColumn].map(columnHead);
  const rows = failed.map((check) => renderFailedCheck(check, renderCount(check.pointer)));
  const scanned = element(
    "p",
    { class: "soft scanned" },
    messages.scanned(journals, postings, balances),
  );
  return [
    failed.length === 0
      ? element("p", { class: "receipts-view" }, createVerdictBadge("good", messages.clean))
      : scrollable(
          caption,
          table({ class: "receipts-view verification", caption, head, rows }),
          viewScroll,
        ),
    element(
      "details",
      { class: "receipts-view fold" },
      element("summary", {}, messages.passedChecks(passed.length)),
      element(
        "div",
        { class: "prose" },
        element(
          "ul",
          { class: "scanned" },
          passed.map(({ label }) => element("li", {}, label)),
        ),
        withSources(scanned, "/scanned"),
      ),
    ),
  ];
}

function renderFailedCheck({ pointer, label, findings }: VerificationRow, count: Markup): Markup {
  const reasons = findings.map((fields, index) => {
    const items = fields.map(({ name, text }) =>
      element("div", {}, element("dt", {}, name), element("dd", {}, text)),
    );
    const list = withSources(
      element("dl", { class: "finding-fields" }, items),
      `${pointer}/${index}`,
    );
    return element("tr", { class: "reason" }, element("td", { colspan: 2 }, list));
  });
  const badge = element("span", { class: "mark bad" }, count);
  return [element("tr", { class: "has-reason" }, cell(label), cell(badge)), reasons];
}
