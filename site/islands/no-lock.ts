import type { Transfer } from "../views/escrow/decide.ts";
import { type Batch, pictureOf, saysOf, verdictOf } from "../views/escrow/no-lock-parts.ts";
import { defineWidget, pageLanguage, partOf } from "./widget/define.ts";
import { fill } from "./widget/elements.ts";

/** `<no-lock>`: transfers whose amounts the reader moves, and refused ones to force in. */
defineWidget("no-lock", (host) => {
  const transfers: readonly Transfer[] = JSON.parse(host.dataset["transfers"] ?? "[]");
  let batch: Batch = {
    language: pageLanguage,
    accounts: JSON.parse(host.dataset["accounts"] ?? "[]"),
    transfers,
    forced: undefined,
  };
  host.addEventListener("input", ({ target }) => {
    if (!(target instanceof HTMLInputElement)) return;
    const amount = Number(target.value);
    target.nextElementSibling?.replaceChildren(String(amount));
    const changed = batch.transfers.map((it) =>
      it.id === target.dataset["id"] ? { ...it, amount } : it,
    );
    batch = { ...batch, transfers: changed, forced: undefined };
    draw(host, batch);
  });
  host.addEventListener("click", ({ target }) => {
    const button = target instanceof Element ? target.closest("button") : null;
    const id = button?.dataset["force"];
    if (id === undefined) return;
    batch = { ...batch, forced: batch.forced === id ? undefined : id };
    draw(host, batch);
    host.querySelector<HTMLElement>(`[data-force="${id}"]`)?.focus();
  });
});

function draw(host: HTMLElement, batch: Batch): void {
  fill(partOf(host, "[data-part=picture]"), pictureOf(batch));
  fill(partOf(host, "[data-part=says]"), saysOf(batch));
  for (const place of host.querySelectorAll<HTMLElement>("[data-verdict]")) {
    fill(place, verdictOf(batch, place.dataset["verdict"] ?? ""));
  }
}
