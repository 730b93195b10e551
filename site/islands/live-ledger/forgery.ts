import type { ChainHead } from "@receipts/formats/ledger/heads.ts";
import { element, line, verdictLine } from "../widget/elements.ts";
import { concealForgerySql, corruptions } from "./corruptions.ts";
import { createCollapsibleSection, createQuotedMessage } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, type LedgerState } from "./state.ts";
import { createSqlBox, renderStatementResult } from "./statement-result.ts";
import { verifyLedger } from "./verification.ts";

/** Creates the buttons that forge a journal, its event and the hash chain, and expose the forgery with an anchor. */
export function createForgerySection(page: LedgerState): HTMLElement {
  const { result, createActionButton } = createActionArea(page);
  const { forgery } = messages;
  // The page keeps the anchor, so no SQL statement can change it.
  let anchor: readonly ChainHead[] | undefined;
  const saveAnchor = async () => {
    anchor = await page.session.send({ tag: "heads" });
    return anchor.map(({ sequence, digest }) => [
      line(forgery.anchorSaved(sequence)),
      createQuotedMessage(digest),
    ]);
  };
  const runAsOwner = (sql: string, outcome: string) => async () => {
    const response = await page.session.perform({ tag: "statements", as: "owner", sql });
    await page.refresh();
    return [response.ok ? line(outcome) : renderStatementResult(response), createSqlBox(sql)];
  };
  const verifyWithAnchor = async () =>
    anchor === undefined
      ? verdictLine("unknown", forgery.notChecked, forgery.noAnchor)
      : (await verifyLedger(page, anchor)).lines;
  const buttons = [
    createActionButton(forgery.saveAnchor, saveAnchor),
    createActionButton(forgery.move, runAsOwner(corruptions.moved.sql, forgery.moved)),
    createActionButton(forgery.recompute, runAsOwner(concealForgerySql, forgery.recomputed)),
    createActionButton(forgery.verify, async () => (await verifyLedger(page)).lines),
    createActionButton(forgery.verifyWithAnchor, verifyWithAnchor),
  ];
  return createCollapsibleSection(
    forgery.title,
    line(forgery.intro),
    element("ol", "forgery", ...buttons.map((button) => element("li", "", button))),
    result,
  );
}
