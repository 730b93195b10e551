import { buttonRow, element, line } from "../widget/elements.ts";
import { answerLines, sqlBox } from "./answers.ts";
import { foldedPart } from "./layout.ts";
import { sabotageNames, sabotages, tamperingStatements, tamperings } from "./sabotage.ts";
import { actionArea, type LedgerState } from "./state.ts";
import { rebuildBalances, verifyLedger } from "./verifying.ts";
import { words } from "./words.ts";

/** Creates the buttons whose statements the database refuses. */
export function tamperPart(page: LedgerState): HTMLElement {
  const { result, action } = actionArea(page);
  const items = tamperings.map((name) => {
    const attempt = async () => {
      const { as, sql } = tamperingStatements[name];
      const answer = await page.session.ask({ tag: "statements", as, sql });
      await page.refresh();
      return [answerLines(answer), sqlBox(sql)];
    };
    return element("li", "", action(words.tamperings[name], attempt, { "data-name": name }));
  });
  return foldedPart(words.tamper, line(words.tamperIntro), element("ul", "buttons", items), result);
}

/** Creates the buttons that damage the ledger as its owner, verify it and rebuild its balances. */
export function breakPart(page: LedgerState): HTMLElement {
  const { result, action } = actionArea(page);
  const items = sabotageNames.map((name) => {
    const sabotage = async () => {
      const { sql } = sabotages[name];
      const answer = await page.session.perform({ tag: "statements", as: "owner", sql });
      await page.refresh();
      return [answer.ok ? line(words.broken) : answerLines(answer), sqlBox(sql)];
    };
    return element("li", "", action(words.sabotages[name], sabotage, { "data-name": name }));
  });
  const checks = buttonRow(
    action(words.verify, async () => (await verifyLedger(page)).lines, { class: "go" }),
    action(words.rebuild, async () => (await rebuildBalances(page)).lines, { class: "go" }),
  );
  const list = element("ul", "buttons", items);
  return foldedPart(words.break, line(words.breakIntro), list, checks, result);
}
