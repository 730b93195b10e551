import type { Plan } from "../rerun/plan.ts";
import { executePlan, type FinishedJob } from "./rerun-job.ts";
import {
  createListing,
  describeOutcome,
  type Format,
  type MessageKey,
  type Report,
} from "./rerun-report.ts";

/** A script that takes longer is stopped. The time of its downloads does not count. */
const rerunSecondsMax = 60;

/** What the runs of one `Rerun` share. `published` is the element that has its published views. */
export type RerunSetup = {
  readonly plan: Plan;
  readonly format: Format;
  readonly published: Element | null;
  readonly downloads: Map<string, Uint8Array>;
};

/** Executes the run with the editors' texts, until it ends or `controller` stops it. Never rejects. */
export async function attemptRerun(
  { plan, format, published, downloads }: RerunSetup,
  texts: readonly string[],
  controller: AbortController,
): Promise<Report> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const onStart = () => {
    const error = new Error(format("rerunTooSlow", { seconds: rerunSecondsMax }));
    timer = setTimeout(() => controller.abort(error), rerunSecondsMax * 1000);
  };
  try {
    if (!isSecureContext) throw new Error(format("rerunNeedsHttps"));
    const { signal } = controller;
    const createError = (key: MessageKey, name = "") => new Error(format(key, { name }));
    const job = await executePlan({ plan, texts, onStart, signal, downloads, createError });
    const report = await describeOutcome(plan, job, format);
    if (!job.isEdited || published === null || plan.viewsUrl === undefined) return report;
    const { redraw }: typeof import("./redraw.ts") = await import(plan.viewsUrl).catch(() =>
      Promise.reject(createError("rerunMissing", plan.viewsUrl)),
    );
    const drawing = redraw(published, job, format);
    if (drawing === undefined) return describeRefusal(job, format);
    return { ...report, status: format("rerunFollows"), drawing };
  } catch (error) {
    const problem = createListing(error instanceof Error ? error.message : String(error), format);
    return { state: "failed", status: format("rerunFailed"), problem };
  } finally {
    clearTimeout(timer);
    controller.abort();
  }
}

/** Quotes the program's reason for writing no result. */
function describeRefusal({ outputs }: FinishedJob, format: Format): Report {
  const [error, output] = ["stderr.txt", "stdout.txt"].map((name) =>
    new TextDecoder().decode(outputs.get(name)).trim(),
  );
  const problem = createListing(error || output || "", format);
  return { state: "failed", status: format("rerunNoResult"), problem };
}
