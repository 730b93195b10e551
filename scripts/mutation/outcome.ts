import { readFileSync, writeFileSync } from "node:fs";
import { decodeMutation, encodeMutation } from "@receipts/formats/site/stress-tests.ts";
import { z } from "zod";
import { inRoot } from "../common/paths.ts";
import type { Mutant } from "./mutants.ts";
import type { LoadedTarget } from "./targets.ts";
import type { Trial } from "./trials.ts";

/** The result of mutation testing for one target, which is a group of source files and their tests. */
export type MutationOutcome = {
  readonly targetName: string;
  readonly mutantCount: number;
  /** The number of mutants that made a test fail. */
  readonly killed: number;
  /** The number of mutants that timed out, which counts as detected. */
  readonly timedOut: number;
  readonly survivors: readonly Survivor[];
  /** The entries of `survivors.json` whose mutant was detected or no longer exists. */
  readonly staleEntries: readonly string[];
};

type Survivor = {
  readonly mutant: Mutant;
  readonly isCovered: boolean;
  readonly reason: string | undefined;
};

const reasonsPath = inRoot("scripts", "mutation", "survivors.json");
const resultsPath = inRoot("scripts", "mutation", "results.json");

/** The format of `survivors.json`. Each entry explains why no test can detect the mutants that it lists under `faults`. */
const reasonsSchema = z.array(
  z.strictObject({
    file: z.string(),
    reason: z.string().min(1),
    faults: z.array(z.strictObject({ code: z.string(), before: z.string(), after: z.string() })),
  }),
);

type SurvivorReasons = z.infer<typeof reasonsSchema>;

/** Reads the committed `survivors.json`. Throws if the file does not match the schema. */
export function readSurvivorReasons(): SurvivorReasons {
  return reasonsSchema.parse(JSON.parse(readFileSync(reasonsPath, "utf8")));
}

/** The percentage of mutants that the tests must detect. */
const detectedPercentMin = 90;

/** Returns the titles in a target's skip list that match none of its tests. */
export function findUnknownTitles(
  skipped: readonly string[],
  trials: readonly Trial[],
): readonly string[] {
  const existingTitles = new Set(
    trials.flatMap((trial) => (trial.kind === "skipped" ? trial.titles : [])),
  );
  return skipped.filter((title) => !existingTitles.has(title));
}

/** Computes a target's outcome from the log entries that its test run wrote. */
export function summarizeTrials(
  { name, files, mutants }: Pick<LoadedTarget, "name" | "files" | "mutants">,
  trials: readonly Trial[],
  survivorReasons: SurvivorReasons,
): MutationOutcome {
  const detections = new Map(
    trials.flatMap((trial) => (trial.kind === "detected" ? [[trial.number, trial.how]] : [])),
  );
  const coveredMutants = new Set(
    trials.flatMap((trial) => (trial.kind === "covered" ? trial.numbers : [])),
  );
  const reasons = new Map(
    survivorReasons
      .filter(({ file }) => files.has(file))
      .flatMap(({ file, reason, faults: mutations }) =>
        mutations.map((mutation) => [toMutantKey({ file, ...mutation }), reason] as const),
      ),
  );
  const survivors = [...mutants.entries()]
    .filter(([mutantIndex]) => !detections.has(mutantIndex))
    .map(([mutantIndex, mutant]) => ({
      mutant,
      isCovered: coveredMutants.has(mutantIndex),
      reason: reasons.get(toMutantKey(mutant)),
    }));
  const survivorKeys = new Set(survivors.map(({ mutant }) => toMutantKey(mutant)));
  const timedOut = [...detections.values()].filter((each) => each === "timed out").length;
  return {
    targetName: name,
    mutantCount: mutants.length,
    killed: detections.size - timedOut,
    timedOut,
    survivors,
    staleEntries: [...reasons.keys()].filter((key) => !survivorKeys.has(key)),
  };
}

/** Returns the text that identifies a mutant, even when its line moves. */
export function toMutantKey({ file, code, before, after }: Omit<Mutant, "line">): string {
  return `${file}: ${toOneLine(before)} → ${toOneLine(after)} in: ${code}`;
}

/** Returns a message for each unexplained survivor, each stale reason, and a score that is too low. */
export function listOutcomeProblems({
  targetName: target,
  mutantCount,
  survivors,
  staleEntries,
}: MutationOutcome): readonly string[] {
  const detectedPercent = (100 * (mutantCount - survivors.length)) / mutantCount;
  return [
    ...survivors
      .filter(({ reason }) => reason === undefined)
      .map(({ mutant: { file, line, before, after }, isCovered }) => {
        const cause = isCovered ? "no test fails" : "no test covers it";
        return `${file}:${line}: ${toOneLine(before)} → ${toOneLine(after)}: ${cause}`;
      }),
    ...staleEntries.map(
      (key) => `survivors.json lists a mutant that does not survive. Remove this entry: ${key}`,
    ),
    ...(detectedPercent < detectedPercentMin
      ? [
          `${target}: ${detectedPercent.toFixed(1)}% of the mutants are detected, below the minimum of ${detectedPercentMin}%`,
        ]
      : []),
  ];
}

function toOneLine(text: string): string {
  return text === "" ? "nothing" : text.replaceAll(/\s+/g, " ");
}

/** Updates a target's row in `results.json`, keeping the order of `names`. */
export function saveOutcome(outcome: MutationOutcome, names: readonly string[]): void {
  const { targetName: target, mutantCount, killed, timedOut, survivors } = outcome;
  const rows = decodeMutation(readFileSync(resultsPath, "utf8"));
  // In results.json, `kernel` is the target, `faults` the number of mutants and `endless` the number that timed out.
  const row = {
    kernel: target,
    faults: mutantCount,
    killed,
    endless: timedOut,
    survived: survivors.length,
  };
  const rowsByTarget = new Map([...rows, row].map((each) => [each.kernel, each]));
  const orderedRows = names.flatMap((name) => rowsByTarget.get(name) ?? []);
  writeFileSync(resultsPath, encodeMutation(orderedRows));
}

/** Returns the counts as one line. */
export function formatOutcome({
  targetName: target,
  mutantCount,
  killed,
  timedOut,
  survivors,
}: MutationOutcome): string {
  return `${target}: ${mutantCount} mutants, ${killed} killed, ${timedOut} timed out, ${survivors.length} survived`;
}
