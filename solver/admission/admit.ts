import type { AdmissionInParts } from "@receipts/formats/solver/admission-text.ts";
import { withoutMark } from "@receipts/formats/text/byte-order-mark.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { type CompileOptions, compile } from "../bosatsu/compile.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { type Fault, FaultError } from "../program/fault.ts";
import {
  type Findings,
  findingsOf,
  oneFinding,
  tooLarge,
  withWarnings,
} from "../program/findings.ts";
import { isUndecided } from "./decide/question.ts";
import type { Judged } from "./judge.ts";
import { type Compiled, type JudgeOptions, judge, withOwn } from "./judge.ts";
import type { Layout } from "./layout/layout.ts";
import type { Program } from "./program/program.ts";
import { Contradiction } from "./replay/replay.ts";
import { type AdmissionFiles, resultInParts } from "./result/result.ts";
import type { Tables } from "./tables.ts";

/** An input file. `sha256` is set when `text` was decoded or generated from other bytes. */
export type GivenFile = Source & { readonly sha256?: string | undefined };

export type Submission = {
  readonly sources: readonly GivenFile[];
  /** True when the sources were generated from a JSON declaration, so the user wrote no handlers. */
  readonly isDeclared?: boolean | undefined;
  readonly batch: GivenFile;
  /** What earlier batches have left out; a file of schema `yichus.deferred`. */
  readonly carried?: Source | undefined;
  /** Accepts a state other than the one that `carried` expects. */
  readonly acceptState?: boolean | undefined;
  /** The balances to start from, in place of those of the specification. */
  readonly state?: GivenFile | undefined;
  /** The path for the state after the write, which is encoded only if this is set. */
  readonly nextState?: string | undefined;
  readonly layout?: Layout | undefined;
  /** Loads support for states and for batches other than JSON arrays. Pages leave it out. */
  readonly tables?: (() => Promise<{ readonly tables: Tables }>) | undefined;
  readonly options: AdmitOptions;
};

export type AdmitOptions = CompileOptions & JudgeOptions;

export type Admitted = Findings &
  (
    | {
        /** 0: every operation is decided and the replay is clean. 1: something is inconclusive or drifted. */
        readonly status: 0 | 1;
        readonly admission: AdmissionInParts;
        /** The text of the queue for the next batch; undefined unless a queue was given. */
        readonly deferred: string | undefined;
        /** The text of the state after the write; undefined unless it was requested. */
        readonly nextState: string | undefined;
      }
    /** 2: nothing could be run. 3: the replay contradicts the decision, which is a bug in the solver. */
    | { readonly status: 2 | 3; readonly admission?: undefined }
  );

/** Runs a whole admission: compiles the sources, judges the batch and builds the result. */
export async function admit(submission: Submission): Promise<Admitted> {
  const { sources, batch, options } = submission;
  options.onStage?.("compile");
  const compilation = compile(sources, options);
  const refuse = async (fault?: Fault): Promise<Admitted> => ({
    status: 2,
    ...(await findingsOf({ ...compilation, ok: false, fault }, batch)),
  });
  if (compilation.failed) return refuse();
  try {
    const { warnings, ...decided } = await admitCompiled(withOwn(compilation, sources), submission);
    const findings = await findingsOf({ ...compilation, ok: true }, batch);
    return { ...decided, ...withWarnings(findings, warnings) };
  } catch (error) {
    if (error instanceof FaultError) return refuse(withoutGenerated(error.fault));
    if (error instanceof EvaluationLimit) return { status: 2, ...tooLarge(error) };
    if (!(error instanceof Contradiction)) throw error;
    const message = `Internal error in the solver, not in your program: ${error.message}.`;
    return { status: 3, ...oneFinding("SolverFault", message) };
  }
}

/** Replaces a position in the program generated from JSON rules, which the user never sees, with the path. */
export function withoutGenerated(fault: Fault): Fault {
  const { at, message } = fault;
  if (at.tag !== "source" || !at.place.path.toLowerCase().endsWith(".json")) return fault;
  return { ...fault, at: { tag: "sources" }, message: `${at.place.path}: ${message}` };
}

async function admitCompiled(compiled: Compiled, submission: Submission) {
  const { batch, carried, state, nextState, options, acceptState } = submission;
  const { scale = 0 } = submission.layout ?? {};
  const { state: given, ...files } = await digests(submission);
  const queue =
    carried && (await import("./state/queue.ts")).readQueue(carried, given, { scale, acceptState });
  const { states, readerFor } = await readersOf(submission, queue?.batchNumber);
  const judged = judge(compiled, batch.text, {
    ...options,
    carried: queue,
    readerFor,
    askWith: states && ((program) => states.askFrom(program, state)),
  });
  options.onStage?.("result");
  const next = nextState && states?.nextStateText(judged.replay.final, nextState);
  const size = judged.start?.size ?? 0;
  const admission = resultInParts(judged, {
    ...files,
    ...(given === undefined ? {} : { state: { ...given, keys: size } }),
    ...(submission.isDeclared === true ? { handlers: "none" } : {}),
    ...(scale === 0 ? {} : { scale }),
  });
  const deferred = await queue?.textAfter(judged, { given, next });
  const status = isClean(judged) ? 0 : 1;
  const warnings = states?.warnings ?? [];
  return { status, admission, deferred, nextState: next, warnings } as const;
}

/** Loads the readers for a state and for a batch other than a JSON array, if the submission needs them. */
async function readersOf(submission: Submission, batchNumber: number | undefined) {
  const { batch, state, nextState, layout, tables: load } = submission;
  const isAboutState = state !== undefined || nextState !== undefined;
  const isOther = !isJsonArray(batch) || (layout?.scale ?? 0) > 0;
  const tables = isAboutState || isOther ? (await load?.())?.tables : undefined;
  return {
    states: isAboutState ? tables?.givenStates(layout) : undefined,
    readerFor:
      isOther && tables
        ? (program: Program) => tables.otherReader(program, batch, { ...layout, batchNumber })
        : undefined,
  };
}

/** Returns whether the batch begins as an array of JSON, which is read without `tables`. */
function isJsonArray({ text }: Source): boolean {
  const [first = "["] = withoutMark(text.slice(0, 1000)).trimStart();
  return first === "[";
}

/** Returns whether every operation is decided and the replay found no drift. */
export function isClean({ decision, replay: replayed }: Judged): boolean {
  return replayed.drift === undefined && !decision.reasons.some(isUndecided);
}

/** Returns the path and digest of each input file. */
export async function digests({
  sources,
  batch,
  carried,
  state,
}: Pick<Submission, "sources" | "batch" | "carried" | "state">): Promise<
  Omit<AdmissionFiles, "state"> & { readonly state?: AdmissionFiles["batch"] }
> {
  const file = async ({ path, text, sha256 }: GivenFile): Promise<AdmissionFiles["batch"]> => ({
    path,
    sha256: sha256 ?? (await sha256OfText(text)),
  });
  return {
    sources: await Promise.all(sources.map(file)),
    batch: await file(batch),
    ...(carried === undefined ? {} : { carried: await file(carried) }),
    ...(state === undefined ? {} : { state: await file(state) }),
  };
}
