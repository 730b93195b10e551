import { taskMessages } from "../../i18n/en/task.ts";
import { pageLanguage } from "./define.ts";
import { element } from "./elements.ts";

/** Work that a reader starts with one button and stops with another. */
export type Task = {
  readonly startButton: HTMLButtonElement;
  readonly stopButton: HTMLButtonElement;
  /** Starts the work as the button does. Does nothing while the work is running. */
  readonly run: () => Promise<void>;
  readonly isRunning: () => boolean;
};

type Work = (signal: AbortSignal) => Promise<void>;

/** Creates a task and its two buttons. The caller puts them on the page. */
export function createTask(label: string, work: Work): Task {
  const startButton = element("button", { type: "button", class: "go" }, label);
  const stopButton = element(
    "button",
    { type: "button", class: "stop" },
    taskMessages[pageLanguage].stop,
  );
  let running: AbortController | undefined;
  const run = async (): Promise<void> => {
    if (running !== undefined) return;
    running = new AbortController();
    startButton.setAttribute("aria-disabled", "true");
    stopButton.hidden = false;
    try {
      await work(running.signal);
    } finally {
      running = undefined;
      startButton.removeAttribute("aria-disabled");
      // Hiding a focused button would move the keyboard focus back to the top of the page.
      if (document.activeElement === stopButton) startButton.focus();
      stopButton.hidden = true;
    }
  };
  stopButton.hidden = true;
  startButton.addEventListener("click", () => void run());
  stopButton.addEventListener("click", () => {
    startButton.focus();
    running?.abort();
  });
  return { startButton, stopButton, run, isRunning: () => running !== undefined };
}

/**
 * Creates a progress bar with a count beside it, which is hidden at first. If the total is 0, the bar is
 * indeterminate.
 */
export function createProgressMeter(label?: string) {
  const bar = element("progress", "");
  const count = element("span", "count");
  const host = element("p", { class: "meter", hidden: true }, bar, " ", count);
  const show = (done: number, total: number, text = count.textContent): void => {
    host.hidden = false;
    count.textContent = text;
    bar.setAttribute("aria-label", label ?? text);
    bar.max = Math.max(total, 1);
    if (total === 0) bar.removeAttribute("value");
    else bar.value = done;
  };
  return { host, show };
}
