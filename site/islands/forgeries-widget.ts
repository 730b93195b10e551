import { defineWidget, queryRequired } from "./widget/define.ts";

/**
 * `<forgery-steps>` steps through the pre-rendered stages of an attempt to forge a bill. After the last stage, the
 * button scrolls to the next heading, where the explanation begins.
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
    if (currentStage < labels.length - 1) show(currentStage + 1);
    else goToHeadingAfter(host);
  });
  restartButton.addEventListener("click", () => {
    // This button is about to be hidden, so move the focus first.
    nextButton.focus();
    show(0);
  });
});

function goToHeadingAfter(host: HTMLElement): void {
  const heading = [...document.querySelectorAll<HTMLElement>("h2, h3")].find(
    (it) => host.compareDocumentPosition(it) === Node.DOCUMENT_POSITION_FOLLOWING,
  );
  if (heading === undefined) return;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
  heading.scrollIntoView();
}
