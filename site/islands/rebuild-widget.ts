import { rebuildMessages } from "../i18n/en/rebuild.ts";
import { sumPostings } from "../views/balance-sum.ts";
import { formatSignedYen } from "../views/yen.ts";
import { defineWidget, pageLanguage, queryRequired } from "./widget/define.ts";

/**
 * `<rebuild-balances>` lets the reader delete the balances and rebuild them. It keeps no copy of a balance: a rebuild
 * adds up the postings in its table.
 */
defineWidget("rebuild-balances", (host) => {
  const messages = rebuildMessages[pageLanguage];
  const status = queryRequired(host, "[role=status]");
  const balanceCells = [...host.querySelectorAll<HTMLElement>("dd")];
  // The buttons do nothing without scripts, so the build hides them.
  queryRequired(host, ".press").hidden = false;

  queryRequired(host, "[name=delete]").addEventListener("click", () => {
    for (const cell of balanceCells) cell.textContent = messages.noBalance;
    host.dataset["state"] = "deleted";
    status.textContent = messages.deleted;
  });

  queryRequired(host, "[name=rebuild]").addEventListener("click", () => {
    const postings = [...host.querySelectorAll<HTMLElement>("[data-minor]")].map(({ dataset }) => ({
      member: dataset["member"] ?? "",
      minor: dataset["minor"] ?? "",
    }));
    for (const [index, cell] of balanceCells.entries()) {
      const { balance, addition } = sumPostings(postings, cell.dataset["member"] ?? "");
      cell.textContent = formatSignedYen(balance);
      if (index === 0) status.textContent = messages.rebuilt(cell.dataset["name"] ?? "", addition);
    }
    host.dataset["state"] = "rebuilt";
  });
});
