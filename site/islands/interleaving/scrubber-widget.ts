import { interleavingMessages } from "../../i18n/en/interleaving.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import { button, buttonRow, element, setContent } from "../widget/elements.ts";
import { openFolds } from "../widget/folds.ts";
import { type ArrivedState, createStateSlot } from "../widget/saved-state.ts";
import { scheduleRedrawnEvent, showStepEvent, stepChangedEvent } from "./events.ts";
import { formatStepFragment, parseStepFragment } from "./step-fragment.ts";

/**
 * `<schedule-scrub>` is a slider that steps through the schedule in its enclosing figure. It announces each step to
 * screen readers, and highlights it in the diagram, the table and the source code.
 */
defineWidget("schedule-scrub", (host) => {
  const figure = host.closest<HTMLElement>("figure.schedule");
  if (figure === null || host.childElementCount > 0) return;
  // The lab saves the step of its own figure, together with the edits.
  if (host.closest("interleave-here") !== null) {
    mount(host, figure, (detail) =>
      figure.dispatchEvent(new CustomEvent(stepChangedEvent, { detail, bubbles: true })),
    );
    return;
  }
  const slot = createStateSlot((text) => parseStepFragment(text)?.schedule === figure.id);
  const show = mount(host, figure, (step) =>
    slot.save({ text: formatStepFragment({ schedule: figure.id, step }), fitsInLink: true }),
  );
  const follow = (state: ArrivedState | undefined): void => {
    if (state === undefined) return;
    show(parseStepFragment(state.text)?.step ?? 0);
    openFolds(figure);
    if (state.isTarget) figure.scrollIntoView({ block: "start" });
  };
  slot.onArrival(follow);
  follow(slot.read());
});

/** Creates the controls, which call `onStep` when the reader moves. Returns a function that shows a step. */
function mount(
  host: HTMLElement,
  figure: HTMLElement,
  onStep: (step: number) => void,
): (step: number) => void {
  const messages = interleavingMessages[pageLanguage];
  const lastStep = Number(figure.dataset["steps"]);
  let currentStep = 0;
  const slider = element("input", { type: "range", min: 0, max: lastStep, value: 0 });
  slider.setAttribute("aria-label", messages.slider);
  const status = element("p", { class: "said", role: "status" });
  const show = (step: number) => {
    currentStep = Math.max(0, Math.min(lastStep, step));
    slider.value = String(currentStep);
    slider.setAttribute("aria-valuetext", messages.position(currentStep, lastStep));
    previousButton.setAttribute("aria-disabled", String(currentStep === 0));
    nextButton.setAttribute("aria-disabled", String(currentStep === lastStep));
    markStep(figure, currentStep);
    const description =
      figure.querySelector(`tr[data-step="${currentStep}"] .what`)?.textContent ??
      messages.initialState;
    status.textContent = messages.announcement(currentStep, lastStep, description);
  };
  const goToStep = (step: number) => {
    show(step);
    onStep(currentStep);
  };
  const previousButton = button(messages.previous, "back", () => goToStep(currentStep - 1));
  const nextButton = button(messages.next, "on", () => goToStep(currentStep + 1));
  slider.addEventListener("input", () => goToStep(Number(slider.value)));
  setContent(host, buttonRow(previousButton, slider, nextButton), status);
  figure.addEventListener(scheduleRedrawnEvent, () => markStep(figure, currentStep));
  figure.addEventListener(showStepEvent, (event) => {
    if (event instanceof CustomEvent) show(Number(event.detail));
  });
  // Set the initial state without announcing it.
  slider.setAttribute("aria-valuetext", messages.position(0, lastStep));
  previousButton.setAttribute("aria-disabled", "true");
  return show;
}

function markStep(figure: HTMLElement, step: number): void {
  for (const column of figure.querySelectorAll<HTMLElement>("[data-column]")) {
    const isCurrent = column.dataset["column"] === String(step);
    column.classList.toggle("now", isCurrent);
    column.classList.toggle("past", Number(column.dataset["column"]) < step);
  }
  for (const row of figure.querySelectorAll<HTMLElement>("tr[data-step]")) {
    if (row.dataset["step"] === String(step)) row.setAttribute("aria-current", "step");
    else row.removeAttribute("aria-current");
  }
  for (const line of document.querySelectorAll(".receipts-numbers > .now, .line.now"))
    line.classList.remove("now");
  const link = figure.querySelector<HTMLElement>(`tr[data-step="${step}"] [data-line]`);
  const line = link?.dataset["line"];
  if (line !== undefined) document.getElementById(line)?.classList.add("now");
}
