import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { admit, inspect, interleave, type Problem, verifyCertificate } from "yichus";
import { toAdmissionView } from "./admission-view.ts";
import type {
  AdmitResponse,
  CheckDiagnostics,
  EditorCall,
  EditorProtocol,
  SolverStage,
  TypeAtOffset,
} from "./editor-messages.ts";
import type { WorkerResponse } from "./protocol.ts";
import { serveCalls } from "./serve.ts";

// Runs the solver for a page with an editor. Its responses stay small enough to render, whatever the size of the
// batch.

serveCalls<EditorProtocol>(handleCall, (response) =>
  typeof response === "object" && "decision" in response && response.decision !== undefined
    ? [response.decision.bytes.buffer]
    : [],
);

async function handleCall(
  call: EditorCall,
  onStage: (stage: SolverStage) => void,
): Promise<WorkerResponse<EditorProtocol>> {
  switch (call.tag) {
    case "admit":
      return runAdmission(call, onStage);
    case "certify":
      return verifyCertificate(lastResult);
    case "check scenario":
      return checkScenario(call);
    case "type":
      return findType(call);
    default:
      return (await import("./language-requests.ts")).handleLanguageRequest(call);
  }
}

async function runAdmission(
  { sources, batch, searchBound }: Extract<EditorCall, { tag: "admit" }>,
  onStage: (stage: SolverStage) => void,
): Promise<AdmitResponse> {
  const startTime = performance.now();
  // Deleting a line often leaves a name unused, which must not stop the run.
  const options = { searchBound, onStage, explain: false, lints: "warn" } as const;
  const result = await admit({ sources, batch, ...options });
  const milliseconds = performance.now() - startTime;
  const diagnostics = toDiagnostics(result);
  if (!result.ok) {
    const isInternalError = result.problems.some(({ code }) => code === "SolverFault");
    return { status: isInternalError ? 3 : 2, diagnostics, decision: undefined, milliseconds };
  }
  lastResult = result.document;
  const view = toAdmissionView(decodeAdmission(lastResult));
  const bytes = new TextEncoder().encode(lastResult);
  return { status: result.isClean ? 0 : 1, diagnostics, decision: { view, bytes }, milliseconds };
}

function toDiagnostics({
  problems,
  printed,
}: {
  readonly problems: readonly Problem[];
  readonly printed: string;
}): CheckDiagnostics {
  const located = problems.flatMap(({ place: location, severity, message, hint }) => {
    if (location === undefined) return [];
    const { path, start, end } = location;
    return [{ path, region: { start, end }, severity, message, hint }];
  });
  return { located, printed };
}

/** The last result document, kept in the worker for `certify` because it is too large for the page to send back. */
let lastResult = "";

/** Checks a scenario by exploring one step, which unfolds the programs and evaluates every property. */
async function checkScenario({
  sources,
  scenario,
}: Extract<EditorCall, { tag: "check scenario" }>): Promise<CheckDiagnostics> {
  const limits = { lints: "warn", bound: 1, stepsMax: checkStepsMax } as const;
  return toDiagnostics(await interleave({ sources, scenario, ...limits }));
}

/** The step limit of a check between keystrokes. */
const checkStepsMax = 1_000_000;

async function findType({
  sources,
  path,
  offset,
}: Extract<EditorCall, { tag: "type" }>): Promise<TypeAtOffset | undefined> {
  const info = await inspect(sources, path, offset);
  if (info === undefined) return undefined;
  const { name, region, type, here: instantiated, expanded } = info;
  return { name, region, types: [type, instantiated, expanded].filter((text) => text !== null) };
}
