import { readFileSync, writeFileSync } from "node:fs";
import { decodeMutation, encodeMutation } from "@receipts/formats/site/stress-tests.ts";
import { z } from "zod";
import { inRoot } from "../paths.ts";
import type { Mutant } from "./mutants.ts";
import type { LoadedTarget } from "./targets.ts";
import type { Trial } from "./trials.ts";

/** How many mutants of one target the tests detected. */
export type MutationOutcome = {
  readonly kernel: string;
  readonly faults: number;
  /** The number of mutants that made a test fail. */
  readonly killed: number;
  /** The number of mutants that timed out, which counts as detected. */
  readonly endless: number;
  readonly survivors: readonly Survivor[];
  /** Reasons for mutants that did not survive or no longer exist. */
  readonly stale: readonly string[];
};

type Survivor = {
  readonly mutant: Mutant;
  readonly isReached: boolean;
  readonly reason: string | undefined;
};

const reasonsPath = inRoot("scripts", "mutation", "survivors.json");
const resultsPath = inRoot("scripts", "mutation", "results.json");

/** The format of `survivors.json`, which explains why no test can detect a mutant. */
const reasonsSchema = z.array(
  z.strictObject({
    file: z.string(),
    reason: z.string().min(1),
    faults: z.array(z.strictObject({ code: z.string(), before: z.string(), after: z.string() })),
  }),
);

type Reasons = z.infer<typeof reasonsSchema>;

/** Reads the checked-in reasons. Throws when the file has another form. */
export function readReasons(): Reasons {
  return reasonsSchema.parse(JSON.parse(readFileSync(reasonsPath, "utf8")));
}

/** The percentage of mutants that the tests must detect. */
const detectedPercentMin = 90;

/** Returns the titles that a target skips but that none of its tests has. */
export function findUnknownTitles(
  skipped: readonly string[],
  trials: readonly Trial[],
): readonly string[] {
  const existingTitles = new Set(
    trials.flatMap((trial) => (trial.kind === "skipped" ? trial.titles : [])),
  );
  return skipped.filter((title) => !existingTitles.has(title));
}

/** Summarizes the trials of a target. */
export function summarizeTrials(
  { name, files, mutants }: Pick<LoadedTarget, "name" | "files" | "mutants">,
  trials: readonly Trial[],
  survivorReasons: Reasons,
): MutationOutcome {
  const detections = new Map(
    trials.flatMap((trial) => (trial.kind === "noticed" ? [[trial.number, trial.how]] : [])),
  );
  const reached = new Set(
    trials.flatMap((trial) => (trial.kind === "reached" ? trial.numbers : [])),
  );
  const reasons = new Map(
    survivorReasons
      .filter(({ file }) => files.has(file))
      .flatMap(({ file, reason, faults: mutations }) =>
        mutations.map((mutation) => [toMutantKey({ file, ...mutation }), reason] as const),
      ),
  );
  const survivors = [...mutants.entries()]
    .filter(([number]) => !detections.has(number))
    .map(([number, mutant]) => ({
      mutant,
      isReached: reached.has(number),
      reason: reasons.get(toMutantKey(mutant)),
    }));
  const survivorKeys = new Set(survivors.map(({ mutant }) => toMutantKey(mutant)));
  const timedOut = [...detections.values()].filter((each) => each === "timed out").length;
  return {
    kernel: name,
    faults: mutants.length,
    killed: detections.size - timedOut,
    endless: timedOut,
    survivors,
    stale: [...reasons.keys()].filter((key) => !survivorKeys.has(key)),
  };
}

/** Returns the text that identifies a mutant, even when its line moves. */
export function toMutantKey({ file, code, before, after }: Omit<Mutant, "line">): string {
  return `${file}: ${toOneLine(before)} → ${toOneLine(after)} in: ${code}`;
}

/** Returns a message for each unexplained survivor, each stale reason, and a score that is too low. */
export function listOutcomeProblems({
  kernel: target,
  faults: mutantCount,
  survivors,
  stale,
}: MutationOutcome): readonly string[] {
  const detectedPercent = (100 * (mutantCount - survivors.length)) / mutantCount;
  return [
    ...survivors
      .filter(({ reason }) => reason === undefined)
      .map(({ mutant: { file, line, before, after }, isReached }) => {
        const cause = isReached ? "no test fails" : "no test covers it";
        return `${file}:${line}: ${toOneLine(before)} → ${toOneLine(after)}: ${cause}`;
      }),
    ...stale.map(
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
  const { kernel: target, faults: mutantCount, killed, endless: timedOut, survivors } = outcome;
  const rows = decodeMutation(readFileSync(resultsPath, "utf8"));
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
  kernel: target,
  faults: mutantCount,
  killed,
  endless: timedOut,
  survivors,
}: MutationOutcome): string {
  return `${target}: ${mutantCount} mutants, ${killed} killed, ${timedOut} timed out, ${survivors.length} survived`;
}
