import type { Transfer } from "../views/escrow/decide.ts";
import {
  type EscrowFigureState,
  renderEscrowChart,
  renderEscrowStatus,
  renderTransferVerdict,
} from "../views/escrow/lock-free-figure.ts";
import { defineWidget, pageLanguage, queryRequired } from "./widget/define.ts";
import { setContent } from "./widget/elements.ts";

/**
 * `<no-lock>` illustrates lock-free batch admission. It lets the reader change the amounts of the transfers, and force
 * a deferred transfer (one that could violate an account's limit) into the batch.
 */
defineWidget("no-lock", (host) => {
  const transfers: readonly Transfer[] = JSON.parse(host.dataset["transfers"] ?? "[]");
  let figureState: EscrowFigureState = {
    language: pageLanguage,
    accounts: JSON.parse(host.dataset["accounts"] ?? "[]"),
    transfers,
    forced: undefined,
  };
  host.addEventListener("input", ({ target }) => {
    if (!(target instanceof HTMLInputElement)) return;
    const amount = Number(target.value);
    target.nextElementSibling?.replaceChildren(String(amount));
    const updatedTransfers = figureState.transfers.map((transfer) =>
      transfer.id === target.dataset["id"] ? { ...transfer, amount } : transfer,
    );
    figureState = { ...figureState, transfers: updatedTransfers, forced: undefined };
    draw(host, figureState);
  });
  host.addEventListener("click", ({ target }) => {
    const button = target instanceof Element ? target.closest("button") : null;
    const id = button?.dataset["force"];
    if (id === undefined) return;
    figureState = { ...figureState, forced: figureState.forced === id ? undefined : id };
    draw(host, figureState);
    host.querySelector<HTMLElement>(`[data-force="${id}"]`)?.focus();
  });
});

function draw(host: HTMLElement, figureState: EscrowFigureState): void {
  setContent(queryRequired(host, "[data-part=picture]"), renderEscrowChart(figureState));
  setContent(queryRequired(host, "[data-part=says]"), renderEscrowStatus(figureState));
  for (const cell of host.querySelectorAll<HTMLElement>("[data-verdict]")) {
    setContent(cell, renderTransferVerdict(figureState, cell.dataset["verdict"] ?? ""));
  }
}
