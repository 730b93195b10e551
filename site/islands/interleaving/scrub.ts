import { interleavingWords } from "../../i18n/interleaving-words.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import { button, buttonRow, element, fill } from "../widget/elements.ts";
import { redrawn, showStep, stepped } from "./events.ts";
import { stepIn, stepText } from "./step-address.ts";

/**
 * `<schedule-scrub>` steps through the schedule of its figure. It announces each step and marks it in the
 * lanes, the table and the sources.
 */
defineWidget("schedule-scrub", (host) => {
  const figure = host.closest<HTMLElement>("figure.schedule");
  if (figure === null || host.childElementCount > 0) return;
  const show = mount(host, figure);
  const follow = () => {
    const place = stepIn(location.hash);
    if (place?.schedule !== figure.id) return;
    show(place.step);
    figure.scrollIntoView({ block: "start" });
  };
  window.addEventListener("hashchange", follow);
  follow();
});

/** Creates the controls. Returns a function that shows a step. */
function mount(host: HTMLElement, figure: HTMLElement): (step: number) => void {
  const words = interleavingWords[pageLanguage];
  const last = Number(figure.dataset["steps"]);
  let at = 0;
  const slider = element("input", { type: "range", min: 0, max: last, value: 0 });
  slider.setAttribute("aria-label", words.slider);
  const status = element("p", { class: "said", role: "status" });
  const show = (step: number) => {
    at = Math.max(0, Math.min(last, step));
    slider.value = String(at);
    slider.setAttribute("aria-valuetext", words.position(at, last));
    back.setAttribute("aria-disabled", String(at === 0));
    on.setAttribute("aria-disabled", String(at === last));
    markStep(figure, at);
    const what = figure.querySelector(`tr[data-step="${at}"] .what`)?.textContent ?? words.starts;
    status.textContent = words.announced(at, last, what);
  };
  const go = (step: number) => {
    show(step);
    const event = new CustomEvent(stepped, { detail: at, bubbles: true, cancelable: true });
    if (!figure.dispatchEvent(event)) return;
    history.replaceState(null, "", stepText({ schedule: figure.id, step: at }));
  };
  const back = button(words.previous, "back", () => go(at - 1));
  const on = button(words.next, "on", () => go(at + 1));
  slider.addEventListener("input", () => go(Number(slider.value)));
  fill(host, buttonRow(back, slider, on), status);
  figure.addEventListener(redrawn, () => markStep(figure, at));
  figure.addEventListener(showStep, (event) => {
    if (event instanceof CustomEvent) show(Number(event.detail));
  });
  // Set the initial state without announcing it.
  slider.setAttribute("aria-valuetext", words.position(0, last));
  back.setAttribute("aria-disabled", "true");
  return show;
}

function markStep(figure: HTMLElement, step: number): void {
  for (const column of figure.querySelectorAll<HTMLElement>("[data-column]")) {
    const isNow = column.dataset["column"] === String(step);
    column.classList.toggle("now", isNow);
    column.classList.toggle("past", Number(column.dataset["column"]) < step);
  }
  for (const row of figure.querySelectorAll<HTMLElement>("tr[data-step]")) {
    if (row.dataset["step"] === String(step)) row.setAttribute("aria-current", "step");
    else row.removeAttribute("aria-current");
  }
  for (const line of document.querySelectorAll(".line.now")) line.classList.remove("now");
  const link = figure.querySelector<HTMLElement>(`tr[data-step="${step}"] [data-line]`);
  const line = link?.dataset["line"];
  if (line !== undefined) document.getElementById(line)?.classList.add("now");
}
