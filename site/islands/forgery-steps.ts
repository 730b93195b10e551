import { defineWidget, partOf } from "./widget/define.ts";

/** `<forgery-steps>` steps through the stages that the build rendered. The last leads to the correction. */
defineWidget("forgery-steps", (host) => {
  const go = partOf(host, "button.go");
  const again = partOf(host, "button.again");
  const labels: readonly string[] = JSON.parse(go.dataset["labels"] ?? "[]");
  let at = 0;
  const show = (stage: number) => {
    at = stage;
    for (const part of host.querySelectorAll<HTMLElement>("[data-stage]")) {
      part.hidden = part.dataset["stage"] !== String(stage);
    }
    go.textContent = labels[stage] ?? "";
    again.hidden = stage === 0;
  };
  go.addEventListener("click", () => {
    if (at < labels.length - 1) {
      show(at + 1);
      return;
    }
    const price = document.querySelector<HTMLElement>("correct-bill input");
    price?.focus({ preventScroll: true });
    price?.closest("figure")?.scrollIntoView({ block: "center" });
  });
  again.addEventListener("click", () => {
    // The button is about to go, and would take the focus with it.
    go.focus();
    show(0);
  });
});
