import type { Compilation } from "../bosatsu/compile.ts";
import type { MeterOptions } from "../bosatsu/evaluate/meter.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { type Decision, decide, type Mode } from "./decide/decide.ts";
import type { Question } from "./decide/question.ts";
import type { Ask, AskFrom, Start } from "./program/ask.ts";
import { askingTouched } from "./program/ask-touched.ts";
import { loadProgram, type Program } from "./program/program.ts";
import { type BatchReader, type Queue, type ReadBatch, readRequests } from "./program/requests.ts";
import type { ReplayOption } from "./replay/orders.ts";
import { type Replay, replay } from "./replay/replay.ts";

export type JudgeOptions = MeterOptions & {
  /** Components with more operations than this are not searched. */
  readonly searchBound: number;
  /** Greedy in arrival order, unless given. */
  readonly mode?: Mode;
  /** The orders to replay; `all` by default. */
  readonly replay?: ReplayOption;
  /** Called as each stage begins, to show progress. */
  readonly onStage?: ((stage: Stage) => void) | undefined;
  readonly carried?: Queue | undefined;
  /** Returns the reader for a batch that is not a JSON array. */
  readonly readerFor?: ((program: Program) => BatchReader) | undefined;
  /** Replaces `askingTouched` when the caller reads or writes a state. */
  readonly askWith?: ((program: Program) => AskFrom) | undefined;
};

/** A batch with its decision and replay: everything that a result is built from. */
export type Judged = ReadBatch & {
  readonly question: Question;
  readonly decision: Decision;
  readonly replay: Replay;
  /** Source texts by path, for positions. */
  readonly texts: ReadonlyMap<string, string>;
  readonly start?: Start | undefined;
};

type Stage = "compile" | "read" | "decide" | "replay" | "result";

/** Compiled packages, including the library. `own` are the user's. */
export type Compiled = Pick<Compilation, "packages" | "texts"> & {
  readonly own: Compilation["packages"];
};

export function withOwn(compilation: Compilation, sources: readonly Source[]): Compiled {
  const paths = new Set(sources.map(({ path }) => path));
  const own = compilation.packages.filter(({ resolved }) => paths.has(resolved.path));
  return { ...compilation, own };
}

/** Loads the program and judges one batch. Throws a `FaultError` if they do not fit together. */
export function judge(compiled: Compiled, batch: string, options: JudgeOptions): Judged {
  return judgeWith(load(compiled, options), batch, options);
}

/** Loads a program once, for callers that judge many batches with it. */
export function load(compiled: Compiled, options: Partial<JudgeOptions> = {}): Loaded {
  const program = loadProgram(compiled.packages, compiled.own, options);
  const { ask, start } = options.askWith?.(program) ?? {
    ask: askingTouched(program),
    start: undefined,
  };
  return { program, ask, texts: compiled.texts, start };
}

/** Returns the position of each key. Sums come after the keys and are left out. */
export function placesOf({ keys }: Question): ReadonlyMap<string, number> {
  const places = new Map<string, number>();
  for (const { key, sumOf } of keys) if (sumOf === undefined) places.set(key, places.size);
  return places;
}

/** A program that is ready to judge batches. */
export type Loaded = {
  readonly program: Program;
  readonly ask: Ask;
  readonly texts: Compiled["texts"];
  readonly start?: Start | undefined;
};

/** Reads the batch, reduces it to numbers, decides it, and replays the decision through the handlers. */
export function judgeWith(
  { program, ask, texts, start }: Loaded,
  batch: string,
  {
    searchBound,
    mode = "greedy",
    replay: wanted = "all",
    carried,
    readerFor,
    onStage,
  }: JudgeOptions,
): Judged {
  onStage?.("read");
  const read = readRequests(batch, program, carried, readerFor?.(program));
  const { requests } = read;
  const question = ask(requests, searchBound);
  onStage?.("decide");
  const decision = decide(question, mode);
  const places = placesOf(question);
  onStage?.("replay");
  const replayed = replay({ program, question, requests, places, start }, decision, wanted);
  return { ...read, question, decision, replay: replayed, texts, start };
}
