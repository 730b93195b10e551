import { admissionMessages } from "../../i18n/messages/admission.ts";
import { workbenchMessages } from "../../i18n/messages/workbench.ts";
import { createVerdictBadge } from "../../markup/markup.ts";
import { renderInconclusiveReason } from "../../views/admission-outcome.ts";
import type { AdmissionView } from "../../workers/admission-view.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import {
  button,
  type Content,
  downloadLink,
  element,
  line,
  setContent,
  showStatus,
} from "../widget/elements.ts";
import { formatFailure, type TaskFailure, toTaskFailure } from "../widget/failure.ts";
import { renderComparison } from "./comparison.ts";
import { renderCertificate, renderResult } from "./result-view.ts";
import type { WorkbenchSettings } from "./settings.ts";
import type { WorkbenchState } from "./state.ts";
import { buildInputs, findTabForPath } from "./texts.ts";

const messages = workbenchMessages[pageLanguage];
const admissionText = admissionMessages[pageLanguage];

/** Runs batch admission in the worker, and shows the result or the failure. Returns whether the solver responded. */
export async function runAdmission(
  state: WorkbenchState,
  settings: WorkbenchSettings,
  signal: AbortSignal,
) {
  const { status, results, panel, runner, plan, editedTexts } = state;
  state.lastRun.inputs = snapshotInputs(state);
  try {
    showStatus(status, messages.fetching);
    const texts = await state.loadPublishedTexts();
    const { sources, batch, changes } = buildInputs(plan, texts, settings, editedTexts);
    panel.unmark();
    signal.throwIfAborted();
    signal.addEventListener("abort", runner.end);
    const { diagnostics, decision, milliseconds } = await runner.send<"admit">(
      { tag: "admit", sources, batch, searchBound: settings.searchBound },
      { onStage: (stage) => showStatus(status, messages.stages[stage]) },
    );
    panel.showDiagnostics(diagnostics);
    if (decision === undefined) {
      showStatus(status, createVerdictBadge("fail", messages.couldNotRun));
      setContent(
        results,
        element("pre", { class: "typed", lang: "en", tabindex: 0 }, diagnostics.printed),
      );
      return true;
    }
    const { view, bytes } = decision;
    const published = settings.parity ? plan.parity : plan.limits;
    showStatus(
      status,
      `${messages.counts(view.counts)} ${messages.elapsed(milliseconds.toFixed(0))}`,
      element("span", "comparison", await renderComparison(bytes, changes, published)),
      renderInconclusiveReason(view.admission, admissionText),
    );
    markOutdatedResult(state);
    const file = new Blob([bytes], { type: "application/json" });
    const downloadLine = line(downloadLink(messages.save, "admission.json", file));
    setContent(results, createDriftButton(state, view), renderResult(decision), downloadLine);
    void showCertificate(state);
    return true;
  } catch (error) {
    const failure: TaskFailure = signal.aborted ? { tag: "stopped" } : toTaskFailure(error);
    setContent(results);
    showStatus(status, [createVerdictBadge("unknown", ""), formatFailure(failure, messages)]);
    return false;
  }
}

/**
 * Adds the certificate check to the displayed result. Has no visible effect if a newer result has replaced it in the
 * meantime.
 */
async function showCertificate({ runner, results }: WorkbenchState): Promise<void> {
  const container = queryRequired(results, ".certificate");
  const certificate = await runner.send<"certify">({ tag: "certify" }).catch(() => undefined);
  setContent(container, certificate && renderCertificate(certificate));
}

/** Returns a value that changes whenever the reader changes a setting or a text. */
function snapshotInputs({ controls, editedTexts }: WorkbenchState): string {
  return JSON.stringify([controls.read(), [...editedTexts]]);
}

/** Replaces the comparison with the published result by a notice, if the inputs have changed since the last run. */
export function markOutdatedResult(state: WorkbenchState): void {
  const comparison = state.status.querySelector(".comparison");
  if (comparison === null || snapshotInputs(state) === state.lastRun.inputs) return;
  comparison.replaceWith(
    element(
      "span",
      "",
      createVerdictBadge("unknown", messages.outdatedBadge),
      ` ${messages.outdatedText}`,
    ),
  );
}

/**
 * Returns a button that jumps to the handler line where model drift was found. Also highlights that line if the editor
 * is open.
 */
function createDriftButton({ panel, plan }: WorkbenchState, { admission }: AdmissionView): Content {
  const position = admission.replay.drift?.position;
  const tab = position == null ? undefined : findTabForPath(position.path, plan);
  if (position == null || tab === undefined) return undefined;
  if (panel.isOpen()) panel.mark(tab, position);
  const label = [
    `${messages.showLine}: `,
    element("code", "", `${position.path}:${position.line}`),
  ];
  return button(label, { "data-does": "show-line" }, async () => {
    if (!panel.isOpen()) await panel.open();
    panel.mark(tab, position);
    panel.focus();
  });
}
