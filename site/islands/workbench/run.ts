import { createVerdictBadge } from "@receipts/markup/markup.ts";
import { workbenchMessages } from "../../i18n/en/workbench.ts";
import type { AdmitResponse } from "../../workers/editor-messages.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import {
  type Content,
  downloadLink,
  element,
  line,
  setContent,
  showStatus,
} from "../widget/elements.ts";
import { formatFailure, toTaskFailure } from "../widget/failure.ts";
import type { RunTicket } from "../widget/latest-run.ts";
import { renderComparison } from "./comparison.ts";
import { drawPicture } from "./draw.ts";
import { type Lesson, listLessons, listUnusedEdits } from "./lesson.ts";
import { renderCertificate, renderResult } from "./result-view.ts";
import type { WorkbenchState } from "./state.ts";
import { buildInputs } from "./texts.ts";
import { showVerdict } from "./verdict.ts";

const messages = workbenchMessages[pageLanguage];

/**
 * Runs batch admission in the worker, and shows the result or the failure. The picture stays marked as outdated unless
 * it shows the result of the current inputs.
 */
export async function runAdmission(state: WorkbenchState, ticket: RunTicket): Promise<void> {
  const { host, status, controls, panel, runner, plan, editedTexts } = state;
  const fail = (...lines: readonly Content[]): void => {
    if (!ticket.isLatest()) return;
    host.dataset["outdated"] = "failed";
    showStatus(status, ...lines);
    setContent(state.results);
  };
  try {
    const texts = await state.loadPublishedTexts();
    const settings = controls.read();
    const badge = createVerdictBadge("fail", messages.couldNotRun);
    if (settings === undefined) return fail([badge, " ", controls.explainInvalid()]);
    const { sources, batch, changes } = buildInputs(plan, texts, settings, editedTexts);
    const handlers = state.getText("handlers");
    const { diagnostics, decision, milliseconds } = await runner.send<"admit">(
      { tag: "admit", sources, batch, searchBound: settings.searchBound },
      { onStage: ticket.onProgress },
    );
    // A result comes only with lints, such as the names that a deleted line leaves unused.
    state.diagnostics = { ...diagnostics, isListed: decision === undefined };
    // The positions of an outdated diagnostic refer to an older text.
    if (ticket.isLatest()) panel.showDiagnostics(state.diagnostics);
    if (decision === undefined) {
      const printed = element("samp", { lang: "en", tabindex: 0 }, diagnostics.printed);
      return fail(badge, printed);
    }
    const published = settings.parity ? plan.parity : plan.limits;
    const comparison = await renderComparison(decision.bytes, changes, published);
    if (!ticket.isLatest()) return;
    state.shown = { view: decision.view, batch: batch.text };
    delete host.dataset["outdated"];
    drawPicture(state);
    const lessons = [
      ...listUnusedEdits(settings, editedTexts),
      ...listLessons(decision.view.admission, handlers, changes),
    ];
    showVerdict(host, decision.view, lessons);
    showStatus(status, comparison);
    showLessons(host, lessons);
    await showDetails(state, decision, milliseconds);
  } catch (error) {
    fail([createVerdictBadge("unknown", ""), formatFailure(toTaskFailure(error), messages)]);
  }
}

function showLessons(host: HTMLElement, lessons: readonly Lesson[]): void {
  const lines = lessons.map((lesson) => {
    const [headline, explanation] = messages.lessons[lesson];
    return line([element("b", "", headline), explanation]);
  });
  const area = queryRequired(host, ".lessons");
  // A screen reader announces every replacement, even with the same text.
  if (area.textContent !== lines.map((it) => it.textContent).join("")) setContent(area, lines);
}

/** Shows the folded details of a result, and then the check of its certificate. */
async function showDetails(
  { runner, results }: WorkbenchState,
  decision: NonNullable<AdmitResponse["decision"]>,
  milliseconds: number,
): Promise<void> {
  // Every change makes a new file, so release the previous one.
  URL.revokeObjectURL(results.querySelector<HTMLAnchorElement>("a[download]")?.href ?? "");
  const file = new Blob([decision.bytes], { type: "application/json" });
  const download = downloadLink(messages.save, "admission.json", file);
  const elapsed = messages.elapsed(milliseconds.toFixed(0));
  setContent(results, line([elapsed, " ", download]), renderResult(decision));
  const certificate = await runner.send<"certify">({ tag: "certify" }).catch(() => undefined);
  setContent(queryRequired(results, ".certificate"), certificate && renderCertificate(certificate));
}
