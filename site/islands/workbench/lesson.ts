import type { Admission } from "@receipts/formats/solver/admission.ts";
import type { InputChange } from "./texts.ts";

/** A point that a result demonstrates, which the workbench explains below the picture. */
export type Lesson = "guard not needed" | "within search bound" | "beyond search bound";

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
  if (components.some(({ candidates }) => candidates.length > searchBound))
    lessons.push("beyond search bound");
  else if (components.length > 0) lessons.push("within search bound");
  return lessons;
}

function callsGuard(handlers: string): boolean {
  return /\bpermits\s*\(/.test(handlers.replaceAll(/#.*/g, ""));
}
