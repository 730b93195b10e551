import { type ExactJson, stringifyExactJson } from "@receipts/formats/json/exact-json.ts";
import type { ModelDrift } from "@receipts/formats/solver/admission.ts";
import { subtract, toBigInt } from "../../bosatsu/evaluate/int.ts";
import { createValueTypes, type ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import { getMagnitude, type KeyState } from "../decide/question.ts";
import { type CompiledSources, decidePreparedBatch, prepareProgram } from "../decide-batch.ts";
import type { AdmissionProgram } from "../program/program.ts";
import { buildLazyResult } from "../result/result.ts";
import { generateInput, type ValueChooser } from "./generate-input.ts";
import { createRandom, type SeededRandom } from "./random.ts";
import { shrink, shrinkJson } from "./shrink.ts";

/**
 * The options of `yichus hunt`, which fuzzes the handlers to find model drift: behavior that deviates from the
 * specification.
 */
export type HuntOptions = {
  /** How many batches to try, including the boundary-value ones. */
  readonly runs: number;
  readonly seed: number;
  /** The largest number of interdependent operations (a component) for which a safe order is searched. */
  readonly searchBound: number;
};

export type HuntResult = {
  /** The number of batches tried until one drifted, or in total if none did. */
  readonly batchesTried: number;
  /** How many of the tried batches had an admitted operation, and therefore ran a handler. */
  readonly batchesExecuted: number;
  /** Handlers that were skipped, because JSON cannot express their input or they declare no effects. */
  readonly skippedHandlers: readonly string[];
  /** The shrunk batch on which the handlers drift, if one was found. */
  readonly counterexample: { readonly drift: ModelDrift; readonly batch: string } | undefined;
};

/**
 * Searches for a batch on which the handlers drift from the specification. It first tries single operations with the
 * values that handlers most often get wrong: the same key twice, 0, negative amounts, amounts that reach a bound
 * exactly or exceed it by one, and numbers beyond 2^31, 2^53 and 2^63. It then tries random batches. A drifting batch
 * is shrunk for as long as it still drifts. The same seed tries the same batches.
 *
 * Finding no drift proves nothing. Throws if the packages are inconsistent with each other.
 */
export function huntForDrift(compiled: CompiledSources, options: HuntOptions): HuntResult {
  const context = createHuntContext(compiled, options);
  let batchesTried = 0;
  let batchesExecuted = 0;
  for (const batch of generateBatches(context, options)) {
    batchesTried += 1;
    const { drift, admitted } = context.tryBatch(batch);
    if (admitted > 0 || drift !== null) batchesExecuted += 1;
    if (drift === null) continue;
    const smallest = shrink(
      batch,
      createBatchShrinker(context),
      (candidate) => context.tryBatch(candidate).drift !== null,
      4000,
    );
    const smallestDrift = context.tryBatch(smallest).drift ?? drift;
    const counterexample = { drift: smallestDrift, batch: encodeTrials(smallest) };
    return {
      batchesTried,
      batchesExecuted,
      skippedHandlers: context.skippedHandlers,
      counterexample,
    };
  }
  return {
    batchesTried,
    batchesExecuted,
    skippedHandlers: context.skippedHandlers,
    counterexample: undefined,
  };
}

type TrialOperation = { readonly operation: string; readonly input: ExactJson };

type HuntContext = {
  readonly program: AdmissionProgram;
  readonly types: ValueTypes;
  readonly handlers: readonly string[];
  readonly skippedHandlers: readonly string[];
  readonly keys: readonly string[];
  /** Boundary values, simplest first. */
  readonly boundaries: readonly bigint[];
  readonly tryBatch: (batch: readonly TrialOperation[]) => {
    readonly drift: ModelDrift | null;
    readonly admitted: number;
  };
};

function createHuntContext(compiled: CompiledSources, { searchBound }: HuntOptions): HuntContext {
  const preparedProgram = prepareProgram(compiled);
  const { program, buildProblem } = preparedProgram;
  const types = createValueTypes(program.packages, program.evaluation);
  const { keys } = buildProblem([], searchBound);
  const defaultChooser: ValueChooser = {
    integer: () => 0n,
    text: () => keys[0]?.key ?? "",
    integerBelow: () => 0,
  };
  const canGenerateInput = (name: string): boolean => {
    const handler = program.handlers.get(name);
    const rows = program.specification.operations.get(name)?.declaredEffects ?? [];
    return (
      handler !== undefined &&
      rows.length > 0 &&
      generateInput(handler.input, types, defaultChooser) !== undefined
    );
  };
  const names = [...program.handlers.keys()];
  return {
    program,
    types,
    handlers: names.filter(canGenerateInput),
    skippedHandlers: names.filter((name) => !canGenerateInput(name)),
    keys: keys.flatMap(({ key, sumOf }) => (sumOf === undefined ? [key] : [])),
    boundaries: getBoundaryValues(keys.slice(0, 50)),
    tryBatch: (batch) => {
      const batchDecision = decidePreparedBatch(preparedProgram, encodeTrials(batch), {
        searchBound,
      });
      const file = { path: "", sha256: "0".repeat(64) };
      const { replay, admitted } = buildLazyResult(batchDecision, { sources: [], batch: file });
      return { drift: replay.drift, admitted: admitted.length };
    },
  };
}

function getBoundaryValues(keys: readonly KeyState[]): readonly bigint[] {
  const headrooms = keys
    .flatMap(({ initial, limits }) => [
      initial,
      ...limits.map(({ limit }) => getMagnitude(subtract(limit, initial))),
    ])
    .map(toBigInt);
  const powersOfTwo = [2n ** 31n, 2n ** 32n, 2n ** 53n, 2n ** 63n, 2n ** 64n];
  const neighbors = [...headrooms, ...powersOfTwo].flatMap((boundary) => [
    boundary - 1n,
    boundary,
    boundary + 1n,
  ]);
  const all = [0n, 1n, -1n, 2n, ...neighbors, ...powersOfTwo.map((boundary) => -boundary)];
  return [...new Set(all)];
}

function* generateBatches(
  context: HuntContext,
  { runs, seed }: HuntOptions,
): Generator<readonly TrialOperation[]> {
  let remaining = runs;
  for (const trial of generateBoundaryTrials(context)) {
    if (remaining === 0) return;
    remaining -= 1;
    yield [trial];
  }
  const random = createRandom(seed);
  for (; remaining > 0; remaining -= 1) {
    yield Array.from({ length: 1 + random.integerBelow(4) }, () =>
      createRandomTrial(context, random),
    ).flatMap((trial) => trial ?? []);
  }
}

/**
 * Yields an operation for each handler and boundary value, first with the same key in every field and then with two
 * different keys.
 */
function* generateBoundaryTrials(context: HuntContext): Generator<TrialOperation> {
  const { handlers, keys, boundaries } = context;
  const firstKeys = keys.slice(0, 4);
  const pairs = firstKeys.flatMap((first) => firstKeys.map((second) => [first, second] as const));
  const sameKeyPairs = pairs.filter(([first, second]) => first === second);
  const distinctKeyPairs = pairs.filter(([first, second]) => first !== second);
  for (const operation of handlers) {
    for (const pair of [...sameKeyPairs, ...distinctKeyPairs]) {
      for (const boundary of boundaries) {
        let callCount = 0;
        const chooser: ValueChooser = {
          integer: () => boundary,
          text: () => pair[callCount++ % 2] ?? "",
          integerBelow: () => 0,
        };
        const trial = createTrial(context, operation, chooser);
        if (trial !== undefined) yield trial;
      }
    }
  }
}

function createRandomTrial(context: HuntContext, random: SeededRandom): TrialOperation | undefined {
  const { handlers, keys, boundaries } = context;
  const chooser: ValueChooser = {
    integer: () =>
      random.integerBelow(3) === 0
        ? (boundaries[random.integerBelow(boundaries.length)] ?? 0n)
        : BigInt(random.integerBelow(64) - 8),
    text: () => keys[random.integerBelow(keys.length)] ?? "",
    integerBelow: random.integerBelow,
  };
  const operation = handlers[random.integerBelow(handlers.length)];
  return operation === undefined ? undefined : createTrial(context, operation, chooser);
}

function createTrial(
  { program, types }: HuntContext,
  operation: string,
  chooser: ValueChooser,
): TrialOperation | undefined {
  const handler = program.handlers.get(operation);
  const input = handler === undefined ? undefined : generateInput(handler.input, types, chooser);
  return input === undefined ? undefined : { operation, input };
}

/** Returns a generator of smaller batches, each with one operation removed or simplified. */
function createBatchShrinker({ keys }: HuntContext) {
  return function* (batch: readonly TrialOperation[]): Generator<readonly TrialOperation[]> {
    if (batch.length > 1) for (const index of batch.keys()) yield batch.toSpliced(index, 1);
    for (const [index, trial] of batch.entries()) {
      for (const input of shrinkJson(trial.input, keys))
        yield batch.with(index, { ...trial, input });
    }
  };
}

function encodeTrials(batch: readonly TrialOperation[]): string {
  const operations = batch.map(
    ({ operation, input }, index) =>
      new Map<string, ExactJson>([
        ["id", `h${index + 1}`],
        ["operation", operation],
        ["input", input],
      ]),
  );
  return `${stringifyExactJson(operations)}\n`;
}
