import type { InterleavingResult } from "@receipts/formats/solver/interleaving.ts";
import { type Compilation, type CompileOptions, compile } from "../bosatsu/compile.ts";
import type { MeterOptions } from "../bosatsu/evaluate/step-meter.ts";
import type { Problem } from "../bosatsu/tree/problem.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { digestFile } from "../program/digest-file.ts";
import { InputError, type InputErrorInfo } from "../program/input-error.ts";
import { exploreGroups } from "./explore.ts";
import { precheck } from "./precheck.ts";
import { type InterleavingModel, loadModel } from "./program/model.ts";
import { readSchedule } from "./read-schedule.ts";
import {
  buildExplorationResult,
  buildInvalidPropertyResult,
  buildReplayResult,
  type InterleavingFiles,
} from "./result/result.ts";
import { simulate } from "./simulate.ts";
import { decideProperties } from "./verdicts.ts";

export type InterleavingRequest = {
  readonly sources: readonly Source[];
  readonly scenario: Source;
  /** A schedule to replay instead of exploring. */
  readonly replay?: Source | undefined;
  readonly options: InterleavingOptions;
};

type InterleavingOptions = CompileOptions &
  MeterOptions & {
    /** The exploration stops after this many steps. */
    readonly bound: number;
    /** Called before each stage. */
    readonly onStage?: ((stage: InterleavingStage) => void) | undefined;
  };

type InterleavingStage = "compile" | "unfold" | "explore" | "judge";

export type InterleavingOutcome = {
  readonly problems: readonly Problem[];
  /** The source texts by path. */
  readonly texts: ReadonlyMap<string, string>;
} & (
  | { readonly ok: true; readonly interleaving: InterleavingResult }
  /** `error` is `undefined` when compile errors stopped the check. */
  | { readonly ok: false; readonly error: InputErrorInfo | undefined }
);

/**
 * Compiles the sources and scenario into a model, reports vacuous properties, explores the model, and decides every
 * property.
 */
export async function checkInterleavings(
  request: InterleavingRequest,
): Promise<InterleavingOutcome> {
  const { sources, scenario, replay, options } = request;
  options.onStage?.("compile");
  const compilation = compile(sources, options);
  const { problems, texts } = compilation;
  if (compilation.failed) return { ok: false, problems, error: undefined, texts };
  try {
    options.onStage?.("unfold");
    const model = buildModel(compilation, sources, scenario.text, options);
    const files = await hashInputs(sources, scenario);
    const interleaving =
      replay === undefined
        ? exploreModel(model, files, options)
        : replaySchedule(model, files, replay);
    return { ok: true, interleaving, problems, texts };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { ok: false, problems, error: error.info, texts };
  }
}

/** Builds the model for a scenario. Throws if the scenario does not match the compiled packages. */
export function buildModel(
  { packages }: Pick<Compilation, "packages">,
  sources: readonly Source[],
  scenario: string,
  limits: MeterOptions = {},
): InterleavingModel {
  const paths = new Set(sources.map(({ path }) => path));
  const userPackages = packages.filter(({ resolved }) => paths.has(resolved.path));
  return loadModel(packages, userPackages, scenario, limits);
}

function exploreModel(
  model: InterleavingModel,
  files: InterleavingFiles,
  { bound, onStage }: InterleavingRequest["options"],
): InterleavingResult {
  const defects = precheck(model);
  if (defects.length > 0) return buildInvalidPropertyResult(model, defects, files);
  onStage?.("explore");
  const exploration = exploreGroups(model, bound);
  onStage?.("judge");
  return buildExplorationResult(model, exploration, decideProperties(model, exploration), {
    files,
    bound,
  });
}

function replaySchedule(
  model: InterleavingModel,
  files: InterleavingFiles,
  replay: Source,
): InterleavingResult {
  return buildReplayResult(model, simulate(model, readSchedule(model, replay)), files);
}

async function hashInputs(
  sources: readonly Source[],
  scenario: Source,
): Promise<InterleavingFiles> {
  return {
    sources: await Promise.all(sources.map(digestFile)),
    scenario: await digestFile(scenario),
  };
}
