import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { admit, inspect, interleave, type Problem, verifyCertificate } from "yichus";
import type {
  AdmitAnswer,
  EditorCall,
  EditorProtocol,
  Findings,
  Stage,
  TypeFound,
} from "./editor-messages.ts";
import type { AnswerOf } from "./protocol.ts";
import { serve } from "./serve.ts";
import { shownOf } from "./shown-admission.ts";

// Runs the solver for a page with an editor. Its answers stay small enough to render, whatever the size of
// the batch.

serve<EditorProtocol>(answerTo, (answer) =>
  typeof answer === "object" && "decided" in answer && answer.decided !== undefined
    ? [answer.decided.bytes.buffer]
    : [],
);

async function answerTo(
  call: EditorCall,
  onStage: (stage: Stage) => void,
): Promise<AnswerOf<EditorProtocol>> {
  switch (call.tag) {
    case "admit":
      return admitted(call, onStage);
    case "certify":
      return verifyCertificate(lastResult);
    case "check":
      return checked(call);
    case "check scenario":
      return checkedScenario(call);
    case "type":
      return typeFound(call);
    default:
      return (await import("./answer-names.ts")).answerNames(call);
  }
}

async function admitted(
  { sources, batch, searchBound }: Extract<EditorCall, { tag: "admit" }>,
  onStage: (stage: Stage) => void,
): Promise<AdmitAnswer> {
  const began = performance.now();
  const answered = await admit({ sources, batch, searchBound, onStage, explain: false });
  const milliseconds = performance.now() - began;
  const findings = findingsOf(answered);
  if (!answered.ok) {
    const isOurs = answered.problems.some(({ code }) => code === "SolverFault");
    return { status: isOurs ? 3 : 2, findings, decided: undefined, milliseconds };
  }
  lastResult = answered.document;
  const shown = shownOf(decodeAdmission(lastResult));
  const bytes = new TextEncoder().encode(lastResult);
  return { status: answered.isClean ? 0 : 1, findings, decided: { shown, bytes }, milliseconds };
}

function findingsOf({
  problems,
  printed,
}: {
  readonly problems: readonly Problem[];
  readonly printed: string;
}): Findings {
  const placed = problems.flatMap(({ place, severity, message, hint }) => {
    if (place === undefined) return [];
    const { path, start, end } = place;
    return [{ path, region: { start, end }, severity, message, hint }];
  });
  return { placed, printed };
}

/** Kept here for `certify`, because it is too large to send back from the page. */
let lastResult = "";

/**
 * Runs a full admission, because a specification can compile and still be invalid. Uses an empty batch if the
 * real one is too long to decide between keystrokes.
 */
async function checked({
  sources,
  batch,
}: Extract<EditorCall, { tag: "check" }>): Promise<Findings> {
  const asked = { ...batch, text: batch.text.length <= checkedMax ? batch.text : "[]" };
  const limits = { searchBound: 0, replay: "witness", explain: false } as const;
  return findingsOf(await admit({ sources, batch: asked, ...limits }));
}

/** In UTF-16 code units; some two hundred transfers. */
const checkedMax = 20_000;

/** Checks a scenario by exploring one step, which unfolds the programs and evaluates every property. */
async function checkedScenario({
  sources,
  scenario,
}: Extract<EditorCall, { tag: "check scenario" }>): Promise<Findings> {
  const limits = { lints: "warn", bound: 1, stepsMax: checkedStepsMax } as const;
  return findingsOf(await interleave({ sources, scenario, ...limits }));
}

/** The step limit of a check between keystrokes. */
const checkedStepsMax = 1_000_000;

async function typeFound({
  sources,
  path,
  offset,
}: Extract<EditorCall, { tag: "type" }>): Promise<TypeFound | undefined> {
  const found = await inspect(sources, path, offset);
  if (found === undefined) return undefined;
  const { name, region, type, here, expanded } = found;
  return { name, region, types: [type, here, expanded].filter((it) => it !== null) };
}
