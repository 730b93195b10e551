import type { Interleaving } from "@receipts/formats/solver/interleaving.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { type Compilation, type CompileOptions, compile } from "../bosatsu/compile.ts";
import type { MeterOptions } from "../bosatsu/evaluate/meter.ts";
import type { Problem } from "../bosatsu/tree/problem.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { type Fault, FaultError } from "../program/fault.ts";
import { exploreGroups } from "./explore.ts";
import { judge } from "./judge.ts";
import { precheck } from "./precheck.ts";
import { loadModel, type Model } from "./program/model.ts";
import { readSchedule } from "./read-schedule.ts";
import {
  doubtedResult,
  exploredResult,
  type InterleavingFiles,
  replayedResult,
} from "./result/result.ts";
import { simulate } from "./simulate.ts";

export type Inquiry = {
  readonly sources: readonly Source[];
  readonly scenario: Source;
  /** A schedule to replay instead of exploring. */
  readonly replay?: Source | undefined;
  readonly options: InquiryOptions;
};

type InquiryOptions = CompileOptions &
  MeterOptions & {
    /** Exploring stops after this many steps. */
    readonly bound: number;
    /** Called before each stage. */
    readonly onStage?: ((stage: InquiryStage) => void) | undefined;
  };

type InquiryStage = "compile" | "unfold" | "explore" | "judge";

export type Checked = {
  readonly problems: readonly Problem[];
  readonly texts: ReadonlyMap<string, string>;
} & (
  | { readonly ok: true; readonly interleaving: Interleaving }
  /** `fault` is `undefined` when the compiler's problems stopped the check. */
  | { readonly ok: false; readonly fault: Fault | undefined }
);

/**
 * Compiles sources and scenario into a model, reports vacuous properties, explores the model, and judges every
 * property.
 */
export async function checkInterleavings(inquiry: Inquiry): Promise<Checked> {
  const { sources, scenario, replay, options } = inquiry;
  options.onStage?.("compile");
  const compilation = compile(sources, options);
  const { problems, texts } = compilation;
  if (compilation.failed) return { ok: false, problems, fault: undefined, texts };
  try {
    options.onStage?.("unfold");
    const model = modelOf(compilation, sources, scenario.text, options);
    const files = await digests(sources, scenario);
    const interleaving =
      replay === undefined ? explored(model, files, options) : replayed(model, files, replay);
    return { ok: true, interleaving, problems, texts };
  } catch (error) {
    if (!(error instanceof FaultError)) throw error;
    return { ok: false, problems, fault: error.fault, texts };
  }
}

/** Returns the model of a scenario. Throws a `FaultError` when it does not fit the compiled packages. */
export function modelOf(
  { packages }: Pick<Compilation, "packages">,
  sources: readonly Source[],
  scenario: string,
  limits: MeterOptions = {},
): Model {
  const paths = new Set(sources.map(({ path }) => path));
  const own = packages.filter(({ resolved }) => paths.has(resolved.path));
  return loadModel(packages, own, scenario, limits);
}

function explored(
  model: Model,
  files: InterleavingFiles,
  { bound, onStage }: Inquiry["options"],
): Interleaving {
  const doubts = precheck(model);
  if (doubts.length > 0) return doubtedResult(model, doubts, files);
  onStage?.("explore");
  const exploration = exploreGroups(model, bound);
  onStage?.("judge");
  return exploredResult(model, exploration, judge(model, exploration), { files, bound });
}

function replayed(model: Model, files: InterleavingFiles, replay: Source): Interleaving {
  return replayedResult(model, simulate(model, readSchedule(model, replay)), files);
}

async function digests(sources: readonly Source[], scenario: Source): Promise<InterleavingFiles> {
  const file = async ({ path, text }: Source): Promise<InterleavingFiles["scenario"]> => ({
    path,
    sha256: await sha256OfText(text),
  });
  return { sources: await Promise.all(sources.map(file)), scenario: await file(scenario) };
}
