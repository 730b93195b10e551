import { buttonRow, element, line, setContent } from "../widget/elements.ts";
import { describeCorruption } from "./corruption-result.ts";
import {
  corruptionNames,
  corruptions,
  tamperingNames,
  tamperingStatements,
} from "./corruptions.ts";
import { createCollapsibleSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, createActionItem, type LedgerState } from "./state.ts";
import { createSqlBox, renderStatementResult } from "./statement-result.ts";
import { rebuildBalances, verifyLedger } from "./verification.ts";

/** Creates the buttons that run statements which the database rejects. */
export function createTamperSection(page: LedgerState): HTMLElement {
  const items = tamperingNames.map((name) => {
    const attempt = async () => {
      const { as, sql } = tamperingStatements[name];
      const response = await page.session.send({ tag: "statements", as, sql });
      await page.refresh();
      return [renderStatementResult(response), createSqlBox(sql)];
    };
    return createActionItem(page, messages.tamperings[name], attempt, { "data-name": name }).item;
  });
  return createCollapsibleSection(
    messages.tamper,
    line(messages.tamperIntro),
    element("ul", "buttons", items),
  );
}

/** Creates the buttons that damage the ledger as its owner, verify it and rebuild its balances. */
export function createCorruptionSection(page: LedgerState): HTMLElement {
  const { result, createActionButton } = createActionArea(page);
  const items = corruptionNames.map((name) => {
    const corrupt = async () => {
      const { sql } = corruptions[name];
      const before = page.group();
      const response = await page.session.perform({ tag: "statements", as: "owner", sql });
      await page.refresh();
      // The last verification no longer describes the ledger.
      setContent(result);
      const change = { snapshot: page.view().snapshot, before, after: page.group() };
      return [
        response.ok
          ? line(describeCorruption(name, change, messages))
          : renderStatementResult(response),
        createSqlBox(sql),
      ];
    };
    return createActionItem(page, messages.corruptions[name], corrupt, { "data-name": name }).item;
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
