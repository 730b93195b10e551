import { buttonRow, element, line } from "../widget/elements.ts";
import {
  corruptionNames,
  corruptions,
  tamperingNames,
  tamperingStatements,
} from "./corruptions.ts";
import { createCollapsibleSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, type LedgerState } from "./state.ts";
import { createSqlBox, renderStatementResult } from "./statement-result.ts";
import { rebuildBalances, verifyLedger } from "./verification.ts";

/** Creates the buttons that run statements which the database rejects. */
export function createTamperSection(page: LedgerState): HTMLElement {
  const { result, createActionButton } = createActionArea(page);
  const items = tamperingNames.map((name) => {
    const attempt = async () => {
      const { as, sql } = tamperingStatements[name];
      const response = await page.session.send({ tag: "statements", as, sql });
      await page.refresh();
      return [renderStatementResult(response), createSqlBox(sql)];
    };
    return element(
      "li",
      "",
      createActionButton(messages.tamperings[name], attempt, { "data-name": name }),
    );
  });
  return createCollapsibleSection(
    messages.tamper,
    line(messages.tamperIntro),
    element("ul", "buttons", items),
    result,
  );
}

/** Creates the buttons that damage the ledger as its owner, verify it and rebuild its balances. */
export function createCorruptionSection(page: LedgerState): HTMLElement {
  const { result, createActionButton } = createActionArea(page);
  const items = corruptionNames.map((name) => {
    const corrupt = async () => {
      const { sql } = corruptions[name];
      const response = await page.session.perform({ tag: "statements", as: "owner", sql });
      await page.refresh();
      return [
        response.ok ? line(messages.corrupted) : renderStatementResult(response),
        createSqlBox(sql),
      ];
    };
    return element(
      "li",
      "",
      createActionButton(messages.corruptions[name], corrupt, { "data-name": name }),
    );
  });
  const checks = buttonRow(
    createActionButton(messages.verify, async () => (await verifyLedger(page)).lines, {
      class: "go",
    }),
    createActionButton(messages.rebuild, async () => (await rebuildBalances(page)).lines, {
      class: "go",
    }),
  );
  const list = element("ul", "buttons", items);
  return createCollapsibleSection(
    messages.corruptTitle,
    line(messages.corruptIntro),
    list,
    checks,
    result,
  );
}
