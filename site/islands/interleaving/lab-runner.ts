import { interleavingWidgetMessages } from "../../i18n/en/interleaving-widget.ts";
import { rerunMessages } from "../../i18n/en/rerun.ts";
import { pageLanguage } from "../widget/define.ts";
import { setContent, showStatus } from "../widget/elements.ts";
import { formatFailure, toTaskFailure } from "../widget/failure.ts";
import { createLatestRunner, type RunTicket } from "../widget/latest-run.ts";
import { createTask, type Task } from "../widget/task.ts";
import type { OpenDemo } from "./lab-editor.ts";
import { runDrafts } from "./run-drafts.ts";

const messages = interleavingWidgetMessages[pageLanguage];
/** A check that takes longer is stopped, with a message. */
const limitMilliseconds = 60_000;

/** The lab's elements, and the state that they show. */
export type LabView = {
  readonly fields: HTMLElement;
  readonly status: HTMLElement;
  readonly result: HTMLElement;
  current?: OpenDemo;
  /** The value of `describeInputs` at the last update. */
  inputs?: string;
  /** The step that the schedule shows. */
  step: number;
};

export type LabRunner = Task & {
  /** Makes the run that is in progress continue with the current inputs. */
  readonly restart: () => void;
};

/** Creates the task that checks the open demo. It calls `onResult` after it has drawn a result. */
export function createLabRunner(view: LabView, onResult: () => void): LabRunner {
  let stopSignal = AbortSignal.abort();
  let attempt = new AbortController();
  const request = createLatestRunner(
    async (ticket) => {
      attempt = new AbortController();
      if (await check(view, ticket, AbortSignal.any([stopSignal, attempt.signal]))) onResult();
    },
    () => attempt.abort(),
  );
  const task = createTask(messages.run, (signal) => {
    stopSignal = signal;
    return request();
  });
  return { ...task, restart: () => void request() };
}

/** Returns a text that changes with the open demo and its edits. */
export function describeInputs({ current }: LabView): string {
  return JSON.stringify([current?.demo.id, ...(current?.drafts.edited ?? [])]);
}

/** Runs the checker, and shows the outcome unless the inputs have changed. Returns whether it has drawn a result. */
async function check(view: LabView, ticket: RunTicket, signal: AbortSignal): Promise<boolean> {
  const { current, fields, status, result } = view;
  if (current === undefined) return false;
  const { demo, drafts } = current;
  const { stage, running } = rerunMessages[pageLanguage];
  const onStage = (name: string) => {
    ticket.onProgress();
    showStatus(status, stage[name] ?? running);
  };
  showStatus(status, messages.running);
  const rendered = await runDrafts(demo.plan, drafts, { limitMilliseconds, signal, onStage })
    .then(async (response) => {
      // Load the renderer lazily, because it and the result schema together are larger than all the page's other
      // scripts.
      const { renderDraftsResult } = await import("./render-result.ts");
      return renderDraftsResult(response, { messages, demo, drafts });
    })
    .catch((error: unknown) => formatFailure(toTaskFailure(error), messages));
  if (!ticket.isLatest()) return false;
  const isFailure = typeof rendered === "string";
  if (isFailure) showStatus(status, rendered);
  else setContent(status, rendered.status);
  setContent(result, isFailure ? undefined : rendered.result);
  result.removeAttribute("data-outdated");
  view.step = 0;
  // Scroll to the outcome, unless the reader has moved on to the editor.
  if (!fields.matches(":focus-within")) status.scrollIntoView({ block: "nearest" });
  return !isFailure;
}
