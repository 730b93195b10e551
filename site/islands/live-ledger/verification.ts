import { formatLedgerAmount, getMemberName } from "@receipts/astro/views/book/ledger-text.ts";
import {
  buildVerificationRows,
  type VerificationRow,
} from "@receipts/astro/views/book/verification-rows.ts";
import type { ChainHead } from "@receipts/formats/ledger/heads.ts";
import { countFindings, type Verification } from "@receipts/formats/ledger/verification.ts";
import { element, line, verdictLine } from "../widget/elements.ts";
import { ledgerTerms, messages } from "./messages.ts";
import type { LedgerState } from "./state.ts";

/** Verifies the ledger, against an anchor if one is given. Returns the lines to show, and the names of the checks that failed. */
export async function verifyLedger({ session, view }: LedgerState, anchor?: readonly ChainHead[]) {
  const { verification } = await session.send({ tag: "verify", anchor });
  const { journals, postings, balances } = verification.scanned;
  const rows = buildVerificationRows(verification, ledgerTerms, view().snapshot).filter(
    (item) => item.findings.length > 0,
  );
  const isClean = countFindings(verification) === 0;
  const verdict = isClean
    ? verdictLine("good", messages.good, messages.clean)
    : verdictLine("bad", messages.bad, messages.failedChecks(rows.length));
  const lines = [
    verdict,
    rows.map(renderFailedCheck),
    line(ledgerTerms.scanned(journals, postings, balances)),
  ];
  return { lines, isClean, failedChecks: getFailedChecks(verification) };
}

/** Rebuilds the balances, then verifies. Returns the lines to show and how many balances changed. */
export async function rebuildBalances(page: LedgerState) {
  const { groups, rows, changed } = (await page.session.perform({ tag: "rebuild" })).report;
  await page.refresh();
  const { lines, isClean } = await verifyLedger(page);
  const items = changed.map(({ member, currency, before, after }) => {
    const amounts = [before, after].map((minor) =>
      minor === null
        ? ledgerTerms.noRow
        : `${formatLedgerAmount(page.view().snapshot, currency, minor)} ${currency}`,
    );
    return element("li", "", `${getMemberName(page.group(), member)}: ${amounts.join(" → ")}`);
  });
  const report = [
    line(ledgerTerms.rebuilt(groups, rows, changed.length)),
    element("ul", "", items),
  ];
  const outcome = line(isClean ? messages.repaired : messages.notRepaired);
  return { lines: [report, outcome, lines], isClean, changed: changed.length };
}

function renderFailedCheck({ label, findings }: VerificationRow): HTMLElement {
  const items = findings.map((finding) => {
    const fields = finding.map(({ name, text }) => [element("span", "soft", name), ` ${text}`]);
    return element("li", "", ...fields.map((item, index) => (index === 0 ? item : [", ", item])));
  });
  return element("div", "finding", line(element("b", "", label)), element("ul", "", items));
}

function getFailedChecks({ deep, ...verification }: Verification): readonly string[] {
  const { unbalancedJournals, unbalancedGroups, driftedBalances, parkedEvents } = verification;
  const basicChecks = { unbalancedJournals, unbalancedGroups, driftedBalances, parkedEvents };
  return Object.entries({ ...basicChecks, ...deep })
    .filter(([, findings]) => findings.length > 0)
    .map(([name]) => name);
}
