import type { Admission } from "@receipts/formats/solver/admission.ts";
import { settingRanges, type WorkbenchSettings, type WorkbenchTab } from "./settings.ts";
import type { InputChange } from "./texts.ts";

/** A point that a result demonstrates, which the workbench explains below the picture. */
export type Lesson =
  | "guard not needed"
  | "within search bound"
  | "beyond search bound"
  | "beyond any search bound"
  | "spec set aside"
  | "policy set aside";

/** The inputs that define the guard and the invariants. If they change, the two may no longer agree. */
const ruleInputs: readonly InputChange[] = ["spec", "policy", "ledger"];

/** Lists the lessons of a result. `handlers` is the source of the handlers that were replayed. */
export function listLessons(
  { replay, components, searchBound }: Pick<Admission, "replay" | "components" | "searchBound">,
  handlers: string,
  changes: readonly InputChange[],
): readonly Lesson[] {
  if (replay.drift !== null) return [];
  const lessons: Lesson[] = [];
  const hasPublishedRules = !changes.some((change) => ruleInputs.includes(change));
  if (replay.steps > 0 && hasPublishedRules && !callsGuard(handlers))
    lessons.push("guard not needed");
  const largest = Math.max(0, ...components.map(({ candidates }) => candidates.length));
  if (largest > settingRanges.searchBound.max) lessons.push("beyond any search bound");
  else if (largest > searchBound) lessons.push("beyond search bound");
  else if (components.length > 0) lessons.push("within search bound");
  return lessons;
}

/** Lists the edited specification that the parity rule's checkbox keeps out of a run, if there is one. */
export function listUnusedEdits(
  { parity }: Pick<WorkbenchSettings, "parity">,
  editedTexts: ReadonlyMap<WorkbenchTab, string>,
): readonly Lesson[] {
  const unused = parity ? "spec" : "policy";
  return editedTexts.has(unused) ? [`${unused} set aside`] : [];
}

function callsGuard(handlers: string): boolean {
  return /\bpermits\s*\(/.test(handlers.replaceAll(/#.*/g, ""));
}
