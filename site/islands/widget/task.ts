import { taskWords } from "../../i18n/task-words.ts";
import { pageLanguage } from "./define.ts";
import { element } from "./elements.ts";

/** Work that a reader starts with one button and stops with another. */
export type Task = {
  readonly go: HTMLButtonElement;
  readonly stop: HTMLButtonElement;
  /** Starts the work as the button does. Does nothing while the work is running. */
  readonly run: () => Promise<void>;
  readonly isRunning: () => boolean;
};

type Work = (stopped: AbortSignal) => Promise<void>;

/** Creates a task and its two buttons. The caller puts them on the page. */
export function createTask(label: string, work: Work): Task {
  const go = element("button", { type: "button", class: "go" }, label);
  const stop = element("button", { type: "button", class: "stop" }, taskWords[pageLanguage].stop);
  return bindTask(go, stop, work);
}

/** Connects two buttons to `work`. While it runs, `go` is disabled and `stop` is visible. */
export function bindTask(go: HTMLButtonElement, stop: HTMLButtonElement, work: Work): Task {
  let running: AbortController | undefined;
  const run = async (): Promise<void> => {
    if (running !== undefined) return;
    running = new AbortController();
    go.setAttribute("aria-disabled", "true");
    stop.hidden = false;
    try {
      await work(running.signal);
    } finally {
      running = undefined;
      go.removeAttribute("aria-disabled");
      // Hiding a focused button would send the keyboard back to the top of the page.
      if (document.activeElement === stop) go.focus();
      stop.hidden = true;
    }
  };
  stop.hidden = true;
  go.addEventListener("click", () => void run());
  stop.addEventListener("click", () => {
    go.focus();
    running?.abort();
  });
  return { go, stop, run, isRunning: () => running !== undefined };
}

/** Creates a progress bar with a count beside it, hidden at first. A total of 0 means "unknown". */
export function progressMeter(label?: string) {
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
