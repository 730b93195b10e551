import type { Admission } from "@receipts/formats/solver/admission.ts";
import { createVerdictBadge, type Markup } from "@receipts/markup/markup.ts";
import { workbenchMessages } from "../../i18n/en/workbench.ts";
import type { AdmissionView } from "../../workers/admission-view.ts";
import { pageLanguage } from "../widget/define.ts";
import { element, setContent } from "../widget/elements.ts";
import type { Lesson } from "./lesson.ts";

const messages = workbenchMessages[pageLanguage];

/** Creates the line that repeats the verdict below the editor. While the inputs have no result, it says so instead. */
export function createEditorVerdict(): HTMLElement {
  return element(
    "p",
    "editor-verdict",
    element("span", "no-result", createVerdictBadge("fail", messages.outdatedText.failed)),
    element("b", "counts"),
    " ",
    element("span", "finding"),
  );
}

/** Shows the counts of a result and its main finding, both above the picture and below the editor. */
export function showVerdict(
  host: HTMLElement,
  { counts, admission }: AdmissionView,
  lessons: readonly Lesson[],
): void {
  for (const place of host.querySelectorAll(".counts")) setContent(place, messages.counts(counts));
  for (const place of host.querySelectorAll(".finding"))
    setContent(place, renderFinding(admission, lessons));
}

/** Renders the model drift, or else an unexpected outcome, or else the write rounds. */
function renderFinding(
  { replay: { drift }, rounds }: Admission,
  lessons: readonly Lesson[],
): Markup {
  if (drift !== null)
    return [createVerdictBadge("bad", messages.driftBadge), " ", messages.driftSummary(drift)];
  const lesson = lessons.find((it) => it !== "within search bound");
  return lesson === undefined ? messages.rounds(rounds) : messages.lessons[lesson][0];
}
