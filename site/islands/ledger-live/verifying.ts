import { findingCount, type Verification } from "@receipts/formats/ledger/verification.ts";
import { type CheckedRow, checkedRows } from "../../data/verification-rows.ts";
import { amountText, memberName } from "../../views/ledger-text.ts";
import { element, line, verdictLine } from "../widget/elements.ts";
import type { LedgerState } from "./state.ts";
import { terms, words } from "./words.ts";

/** Verifies the ledger. Returns the lines to show, and the names of the checks that found something. */
export async function verifyLedger({ session, view }: LedgerState) {
  const { verification } = await session.ask({ tag: "verify" });
  const { journals, postings, balances } = verification.scanned;
  const rows = checkedRows(verification, terms, view().book).filter((it) => it.findings.length > 0);
  const isClean = findingCount(verification) === 0;
  const verdict = isClean
    ? verdictLine("good", words.good, words.clean)
    : verdictLine("bad", words.bad, words.found(rows.length));
  const lines = [verdict, rows.map(findingPart), line(terms.scanned(journals, postings, balances))];
  return { lines, isClean, found: foundChecks(verification) };
}

/** Rebuilds the balances, then verifies. Returns the lines to show and how many balances changed. */
export async function rebuildBalances(page: LedgerState) {
  const { groups, rows, changed } = (await page.session.perform({ tag: "rebuild" })).rebuilt;
  await page.refresh();
  const { lines, isClean } = await verifyLedger(page);
  const items = changed.map(({ member, currency, before, after }) => {
    const amounts = [before, after].map((minor) =>
      minor === null
        ? terms.absent
        : `${amountText(page.view().book, currency, minor)} ${currency}`,
    );
    return element("li", "", `${memberName(page.group(), member)}: ${amounts.join(" → ")}`);
  });
  const report = [line(terms.rebuilt(groups, rows, changed.length)), element("ul", "", items)];
  const outcome = line(isClean ? words.healed : words.unhealed);
  return { lines: [report, outcome, lines], isClean, changed: changed.length };
}

function findingPart({ label, findings }: CheckedRow): HTMLElement {
  const items = findings.map((finding) => {
    const fields = finding.map(({ name, text }) => [element("span", "soft", name), ` ${text}`]);
    return element("li", "", ...fields.map((it, at) => (at === 0 ? it : [", ", it])));
  });
  return element("div", "finding", line(element("b", "", label)), element("ul", "", items));
}

function foundChecks({ deep, ...verification }: Verification): readonly string[] {
  const { unbalancedJournals, unbalancedGroups, driftedBalances, parkedEvents } = verification;
  const main = { unbalancedJournals, unbalancedGroups, driftedBalances, parkedEvents };
  return Object.entries({ ...main, ...deep })
    .filter(([, findings]) => findings.length > 0)
    .map(([name]) => name);
}
