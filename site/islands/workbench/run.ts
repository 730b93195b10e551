import { admissionWords } from "../../i18n/admission-words.ts";
import { workbenchWords } from "../../i18n/workbench-words.ts";
import { mark } from "../../markup/markup.ts";
import { sentence } from "../../views/sentence.ts";
import type { ShownAdmission } from "../../workers/shown-admission.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import {
  button,
  type Content,
  downloadLink,
  element,
  fill,
  line,
  say,
} from "../widget/elements.ts";
import { type Failure, failureOf, failureText } from "../widget/failure.ts";
import { comparisonView } from "./comparison.ts";
import { certificateView, resultView } from "./result-view.ts";
import type { Settings } from "./settings.ts";
import type { WorkbenchState } from "./state.ts";
import { inputsOf, tabOf } from "./texts.ts";

const words = workbenchWords[pageLanguage];
const terms = admissionWords[pageLanguage];

/** Decides the batch and shows the result or the failure. Returns whether the solver answered. */
export async function runOnce(state: WorkbenchState, settings: Settings, stopped: AbortSignal) {
  const { status, results, panel, runner, plan, edited } = state;
  try {
    say(status, words.fetching);
    const texts = await state.published();
    const { sources, batch, departures } = inputsOf(plan, texts, settings, edited);
    panel.unmark();
    stopped.throwIfAborted();
    stopped.addEventListener("abort", runner.end);
    const { findings, decided, milliseconds } = await runner.ask<"admit">(
      { tag: "admit", sources, batch, searchBound: settings.searchBound },
      { onStage: (stage) => say(status, words.stages[stage]) },
    );
    panel.showFindings(findings);
    if (decided === undefined) {
      say(status, mark("fail", words.couldNotRun));
      fill(results, element("pre", { class: "typed", lang: "en", tabindex: 0 }, findings.printed));
      return true;
    }
    const { shown, bytes } = decided;
    say(
      status,
      `${words.counts(shown.counts)} ${words.took(milliseconds.toFixed(0))}`,
      await comparisonView(bytes, departures, settings.parity ? plan.parity : plan.limits),
      inconclusiveText(shown),
    );
    const file = new Blob([bytes], { type: "application/json" });
    const save = line(downloadLink(words.save, "admission.json", file));
    fill(results, driftButton(state, shown), resultView(decided), save);
    void certify(state);
    return true;
  } catch (problem) {
    const failure: Failure = stopped.aborted ? { tag: "stopped" } : failureOf(problem);
    fill(results);
    say(status, [mark("unknown", ""), failureText(failure, words)]);
    return false;
  }
}

/** Adds the certificate check to the result. It has no effect if another result has replaced that one. */
async function certify({ runner, results }: WorkbenchState): Promise<void> {
  const place = partOf(results, ".certificate");
  const certificate = await runner.ask<"certify">({ tag: "certify" }).catch(() => undefined);
  fill(place, certificate && certificateView(certificate));
}

/** Explains the drift, or else why the first inconclusive operation could not be decided. */
function inconclusiveText({ admission }: ShownAdmission): Content {
  const { replay, operations } = admission;
  const first = operations.find(({ verdict }) => verdict === "inconclusive");
  if (first === undefined) return undefined;
  const reason = replay.drift === null ? terms.why(first, admission).flat() : terms.replay(replay);
  return [mark("inconclusive", terms.verdicts.inconclusive), " ", sentence(reason)];
}

/** Marks the line of a drift if the editor is open, and returns a button that goes there. */
function driftButton({ panel, plan }: WorkbenchState, { admission }: ShownAdmission): Content {
  const position = admission.replay.drift?.position;
  const tab = position == null ? undefined : tabOf(position.path, plan);
  if (position == null || tab === undefined) return undefined;
  if (panel.isOpen()) panel.mark(tab, position);
  const label = [`${words.showLine}: `, element("code", "", `${position.path}:${position.line}`)];
  return button(label, { "data-does": "show-line" }, async () => {
    if (!panel.isOpen()) await panel.open();
    panel.mark(tab, position);
    panel.focus();
  });
}
