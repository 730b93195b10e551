import type { Compilation } from "../bosatsu/compile.ts";
import type { MeterOptions } from "../bosatsu/evaluate/step-meter.ts";
import { type AdmissionDecision, type AdmissionMode, decide } from "./decide/decide.ts";
import type { AdmissionProblem } from "./decide/question.ts";
import type { InputFile } from "./input-file.ts";
import {
  getInitialBalances,
  type ProblemBuilder,
  type ProblemSource,
  type StartState,
} from "./program/build-problem.ts";
import { type AdmissionProgram, loadProgram } from "./program/program.ts";
import {
  type BatchReader,
  type DeferredQueue,
  type ParsedBatch,
  readRequests,
} from "./program/requests.ts";
import { createSparseProblemBuilder } from "./program/sparse-problem.ts";
import { blockDeclinedOperations } from "./replay/declined-operations.ts";
import type { ReplayMode } from "./replay/orders.ts";
import { type ReplayResult, replayDecision } from "./replay/replay.ts";
import type { Rules } from "./rules/rules.ts";
import { assertNoLookalikeKeys } from "./state/lookalike-keys.ts";

export type DecideOptions = MeterOptions & {
  /** The largest number of interdependent operations (a component) for which a safe order is searched. */
  readonly searchBound: number;
  /** Defaults to `greedy`, which admits in arrival order. */
  readonly mode?: AdmissionMode;
  /** Which orders of the admitted operations are run through the real handlers as a check. Defaults to `all`. */
  readonly replay?: ReplayMode;
  /** Called as each stage begins, to show progress. */
  readonly onStage?: ((stage: Stage) => void) | undefined;
  /** The operations that earlier batches deferred and that are carried over to this one. */
  readonly carried?: DeferredQueue | undefined;
  /** Returns the reader for a batch that is not a JSON array. */
  readonly createReader?: ((program: AdmissionProgram) => BatchReader) | undefined;
  /** Replaces `createSparseProblemBuilder` when the caller reads or writes a state. */
  readonly createProblemSource?: ((program: AdmissionProgram) => ProblemSource) | undefined;
};

/**
 * A batch, the decision on it, and the outcome of replaying that decision through the handlers. The result file is
 * built from this.
 */
export type BatchDecision = ParsedBatch & {
  readonly problem: AdmissionProblem;
  readonly decision: AdmissionDecision;
  readonly replay: ReplayResult;
  /** The source texts by path, used to report lines and columns. */
  readonly texts: ReadonlyMap<string, string>;
  readonly startState?: StartState | undefined;
  /** Set if a bound may depend on the operation's amount, so that the admitted amounts are unknown. */
  readonly omitsRanges?: boolean;
};

type Stage = "compile" | "read" | "decide" | "replay" | "result";

/** Compiled packages, including the library. `userPackages` excludes the library. */
export type CompiledSources = Pick<Compilation, "packages" | "texts"> & {
  readonly userPackages: Compilation["packages"];
  /** The JSON rules that the user's packages were generated from, if any. */
  readonly rules?: Rules | undefined;
};

export function withUserPackages(
  compilation: Compilation,
  sources: readonly InputFile[],
): CompiledSources {
  const paths = new Set(sources.map(({ path }) => path));
  const userPackages = compilation.packages.filter(({ resolved }) => paths.has(resolved.path));
  const rules = sources.find((source) => source.rules !== undefined)?.rules;
  return { ...compilation, userPackages, rules };
}

/** Loads the program and decides one batch. Throws if the batch does not match the program. */
export function decideBatch(
  compiled: CompiledSources,
  batch: string,
  options: DecideOptions,
): BatchDecision {
  const prepared = prepareProgram(compiled, options);
  const { program, startState } = prepared;
  // A supplied state is checked by its own problem builder.
  if (startState !== undefined || program.specification.defaultBalance === undefined)
    return decidePreparedBatch(prepared, batch, options);
  const initial = getInitialBalances(program);
  const buildProblem: ProblemBuilder = (requests, searchBound) => {
    const problem = prepared.buildProblem(requests, searchBound);
    assertNoLookalikeKeys(problem, {
      path: "the initial state",
      getBalance: (key) => initial.get(key),
      keys: () => initial.keys(),
    });
    return problem;
  };
  return decidePreparedBatch({ ...prepared, buildProblem }, batch, options);
}

/** Loads a program once, for callers that decide many batches with it. */
export function prepareProgram(
  compiled: CompiledSources,
  options: Partial<DecideOptions> = {},
): PreparedProgram {
  const program = loadProgram(compiled.packages, compiled.userPackages, options, compiled.rules);
  const { buildProblem, startState } = options.createProblemSource?.(program) ?? {
    buildProblem: createSparseProblemBuilder(program),
    startState: undefined,
  };
  return { program, buildProblem, texts: compiled.texts, startState };
}

/**
 * Maps each key to its index in the problem. The pseudo-keys that stand for sums of keys come after the real keys, and
 * are omitted.
 */
export function indexKeys({ keys }: AdmissionProblem): ReadonlyMap<string, number> {
  const keyIndices = new Map<string, number>();
  for (const { key, sumOf } of keys) if (sumOf === undefined) keyIndices.set(key, keyIndices.size);
  return keyIndices;
}

/** A program that is ready to decide batches. */
export type PreparedProgram = {
  readonly program: AdmissionProgram;
  readonly buildProblem: ProblemBuilder;
  readonly texts: CompiledSources["texts"];
  readonly startState?: StartState | undefined;
};

/**
 * Parses the batch, converts it to a numeric admission problem, decides it, and replays the decision through the
 * handlers.
 */
export function decidePreparedBatch(
  { program, buildProblem, texts, startState }: PreparedProgram,
  batch: string,
  {
    searchBound,
    mode = "greedy",
    replay: replayMode = "all",
    carried,
    createReader,
    onStage,
  }: DecideOptions,
): BatchDecision {
  onStage?.("read");
  const parsedBatch = readRequests(batch, program, carried, createReader?.(program));
  const { requests } = parsedBatch;
  const declaredProblem = buildProblem(requests, searchBound);
  onStage?.("decide");
  const keyIndices = indexKeys(declaredProblem);
  const problem = blockDeclinedOperations(declaredProblem, () => ({
    program,
    requests,
    keyIndices,
    startState,
  }));
  const decision = decide(problem, mode);
  onStage?.("replay");
  const replayResult = replayDecision(
    { program, problem, requests, keyIndices, startState },
    decision,
    replayMode,
  );
  return { ...parsedBatch, problem, decision, replay: replayResult, texts, startState };
}
