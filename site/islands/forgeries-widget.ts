import { defineWidget, queryRequired } from "./widget/define.ts";

/**
 * `<forgery-steps>` steps through the pre-rendered stages of an attempt to forge a bill. After the last stage, the
 * button scrolls to the `<correct-bill>` widget.
 */
defineWidget("forgery-steps", (host) => {
  const nextButton = queryRequired(host, "button.go");
  const restartButton = queryRequired(host, "button.again");
  const labels: readonly string[] = JSON.parse(nextButton.dataset["labels"] ?? "[]");
  let currentStage = 0;
  const show = (stage: number) => {
    currentStage = stage;
    for (const stageElement of host.querySelectorAll<HTMLElement>("[data-stage]")) {
      stageElement.hidden = stageElement.dataset["stage"] !== String(stage);
    }
    nextButton.textContent = labels[stage] ?? "";
    restartButton.hidden = stage === 0;
  };
  nextButton.addEventListener("click", () => {
    if (currentStage < labels.length - 1) {
      show(currentStage + 1);
      return;
    }
    const price = document.querySelector<HTMLElement>("correct-bill input");
    price?.focus({ preventScroll: true });
    price?.closest("figure")?.scrollIntoView({ block: "center" });
  });
  restartButton.addEventListener("click", () => {
    // This button is about to be hidden, so move the focus first.
    nextButton.focus();
    show(0);
  });
});
