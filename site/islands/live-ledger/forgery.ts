import type { ChainHead } from "@receipts/formats/ledger/heads.ts";
import { type Content, element, line, setContent, verdictLine } from "../widget/elements.ts";
import { findChangedJournal } from "./corruption-result.ts";
import { alteredExpensesSql, concealForgerySql, corruptions } from "./corruptions.ts";
import { createCollapsibleSection, createQuotedMessage } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionItem, type LedgerState } from "./state.ts";
import { createSqlBox, renderStatementResult } from "./statement-result.ts";
import { verifyLedger } from "./verification.ts";

/** Creates the buttons that forge a journal, its event and the hash chain, and expose the forgery with an anchor. */
export function createForgerySection(page: LedgerState): HTMLElement {
  const { forgery } = messages;
  // The page keeps the anchor, so no SQL statement can change it.
  let anchor: readonly ChainHead[] | undefined;
  page.onReset(() => {
    anchor = undefined;
  });
  const saveAnchor = async () => {
    anchor = await page.session.send({ tag: "heads" });
    return anchor.map(({ sequence, digest }) => [
      line(forgery.anchorSaved(sequence)),
      createQuotedMessage(digest),
    ]);
  };
  const runAsOwner = (sql: string, outcome: string) => async () => {
    const before = page.group();
    const response = await page.session.perform({ tag: "statements", as: "owner", sql });
    await page.refresh();
    const isFutile = sql === corruptions.moved.sql && !findChangedJournal(before, page.group());
    const text = isFutile ? messages.nothingToCorrupt : outcome;
    return [response.ok ? line(text) : renderStatementResult(response), createSqlBox(sql)];
  };
  const conceal = async () => {
    const altered = await page.session.send({ tag: "query", sql: alteredExpensesSql });
    return altered.ok && altered.rows.length === 0
      ? line(forgery.nothingForged(forgery.move))
      : runAsOwner(concealForgerySql, forgery.recomputed)();
  };
  const verifyWithAnchor = async () =>
    anchor === undefined
      ? verdictLine("unknown", forgery.notChecked, forgery.noAnchor)
      : (await verifyLedger(page, anchor)).lines;
  const steps: readonly (readonly [label: string, work: () => Promise<Content>])[] = [
    [forgery.saveAnchor, saveAnchor],
    [forgery.move, runAsOwner(corruptions.moved.sql, forgery.moved)],
    [forgery.recompute, conceal],
    [forgery.verify, async () => (await verifyLedger(page)).lines],
    [forgery.verifyWithAnchor, verifyWithAnchor],
  ];
  const items = steps.map(([label, work], index) =>
    createActionItem(page, label, (): Promise<Content> => {
      // A step outdates the outcomes of those after it.
      for (const { result } of items.slice(index + 1)) setContent(result);
      return work();
    }),
  );
  return createCollapsibleSection(
    forgery.title,
    line(forgery.intro),
    element("ol", "forgery", ...items.map(({ item }) => item)),
  );
}
