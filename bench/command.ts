import { access, constants, readFile, writeFile } from "node:fs/promises";
import { loadavg } from "node:os";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import {
  type BenchmarkReport,
  benchmarkSubjects,
  decodeBenchmark,
  encodeBenchmark,
} from "@receipts/formats/site/benchmark.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
// Not through the engine's entry point, whose modules would all become inputs of a recorded benchmark.
import { getCommit } from "../engine/publish/commit.ts";
import { describeMachine } from "../engine/publish/machine.ts";
import packageJson from "../package.json" with { type: "json" };
import { listInstallations } from "../scripts/servers/postgres.ts";
import { compareResults, formatComparison } from "./harness/compare.ts";
import { findMissingLabels } from "./harness/labels.ts";
import { measureAll } from "./harness/measure.ts";
import { mergeResults } from "./harness/merge-results.ts";
import { createProgressReporter } from "./harness/progress.ts";
import { isPublishedFile, omitRecorded } from "./harness/result-files.ts";
import { type SubjectSelection, selectBenchmarks } from "./harness/subjects.ts";
import { formatFigureTable, formatTally } from "./harness/table.ts";

type BenchArgs = {
  readonly names: readonly string[];
  readonly rounds: string;
  readonly quick: boolean;
  readonly out: string | undefined;
  /** The path of an earlier result file into which the new measurements are merged. */
  readonly onto: string | undefined;
  readonly compare: string | undefined;
};

type BenchOptions = {
  readonly rounds: number;
  readonly quick: boolean;
  readonly out: string | undefined;
  /**
   * `compareWith` holds the earlier results that were read from the `--compare` file. `mergeInto` holds those from the
   * `--onto` file, into which the new measurements are merged.
   */
  readonly compareWith: BenchmarkReport | undefined;
  readonly mergeInto: BenchmarkReport | undefined;
};

export const benchCommand = command({
  name: "bench",
  description:
    "Runs the benchmarks. Each figure is measured in the same rounds as its baseline, and reported with its median, its interquartile range and whether it meets its target. A run takes several minutes. Other work on the machine distorts the figures, so the load before and after is reported too.",
  notes: `A part that needs a missing program, such as PostgreSQL, is reported as
unavailable.

Exit codes: 0 measured; 1 a measurement failed, or --compare found a regression;
2 nothing was measured.`,
  operands: {
    names: {
      valueName: "subject",
      description: `${benchmarkSubjects.join(", ")}, or one part such as admission/batch (default: all)`,
      isOptional: true,
      isVariadic: true,
    },
  },
  flags: {
    rounds: {
      valueName: "n",
      description: "maximum number of rounds; slow parts use fewer",
      default: "7",
    },
    quick: { description: "skip parts that take more than a few seconds" },
    out: {
      valueName: "file",
      description:
        "write the results as JSON (schemas/receipts.benchmark-1.json); the Benchmarks page shows the files in bench/results/",
    },
    onto: {
      valueName: "old",
      description: "also keep the other figures of this earlier result file from this machine",
    },
    compare: {
      valueName: "old",
      description:
        "report figures that are slower than in this result file by more than the spread",
    },
  },
  run: runBenchCommand,
});

async function runBenchCommand(args: BenchArgs): Promise<number> {
  const rounds = Number(args.rounds);
  if (!Number.isSafeInteger(rounds) || rounds < 1) {
    return fail(`--rounds must be a positive integer, such as --rounds 5, not "${args.rounds}"`);
  }
  const compareWith = args.compare === undefined ? undefined : await readResultFile(args.compare);
  if (compareWith?.ok === false) return fail(compareWith.error);
  const mergeInto = args.onto === undefined ? undefined : await readResultFile(args.onto);
  if (mergeInto?.ok === false) return fail(mergeInto.error);
  if (args.out !== undefined && !(await canWrite(args.out))) {
    return fail(`--out ${args.out} is not writable`);
  }
  // This check comes last because it imports the benchmarks.
  const selection = await selectBenchmarks(args.names);
  if (!selection.ok) return fail(selection.error);
  const missingLabels = findMissingLabels(selection.value.flatMap(({ benchmarks }) => benchmarks));
  if (missingLabels !== undefined) return fail(missingLabels);
  const isPublishing = args.out !== undefined && isPublishedFile(args.out);
  if (isPublishing) {
    printError(
      `bench: ${args.out} omits the figures of admission.json. To measure those, run \`npm run accept -- admission/throughput --record\`.`,
    );
  }
  const selected = isPublishing ? omitRecorded(selection.value) : selection.value;
  if (selected.length === 0) return fail("nothing is left to measure");
  return measureAndReport(selected, {
    rounds,
    quick: args.quick,
    out: args.out,
    compareWith: compareWith?.value,
    mergeInto: mergeInto?.value,
  });
}

async function measureAndReport(
  selection: readonly SubjectSelection[],
  { rounds, quick, out, compareWith, mergeInto }: BenchOptions,
): Promise<number> {
  const startedOn = new Date().toISOString();
  const initialLoad = getLoadAverage();
  const benchmarkNames = selection.flatMap(({ subject, benchmarks }) =>
    benchmarks.map(({ name }) => `${subject}/${name}`),
  );
  const results = await measureAll(
    selection,
    { rounds, quick },
    createProgressReporter(benchmarkNames),
  );
  const report: BenchmarkReport = {
    schema: "receipts.benchmark/1",
    volatile: true,
    startedOn,
    finishedOn: new Date().toISOString(),
    version: packageJson.version,
    commit: getCommit(),
    machine: { ...describeMachine(), node: process.version, postgres: await getServerVersion() },
    load: { before: initialLoad, after: getLoadAverage() },
    rounds,
    quick,
    figures: [...results.figures],
    curves: [...results.curves],
  };
  const merged = mergeInto === undefined ? success(report) : mergeResults(mergeInto, report);
  printLine(`${formatFigureTable(report.figures)}\n`);
  printLine(formatTally(report.figures));
  if (!merged.ok) return fail(`--onto: ${merged.error}`);
  if (out !== undefined) await writeFile(out, encodeBenchmark(merged.value));
  const comparison = compareWith === undefined ? undefined : compareResults(compareWith, report);
  if (comparison !== undefined) printLine(`\n${formatComparison(comparison)}`);
  const failedFigures = report.figures.filter(
    ({ outcome }) => outcome.status === "unavailable" && outcome.why === "failed",
  );
  return failedFigures.length > 0 || (comparison?.regressions.length ?? 0) > 0 ? 1 : 0;
}

/** Reads an earlier result file. Returns its report, or a message that says what is wrong with the file. */
async function readResultFile(file: string): Promise<Result<BenchmarkReport, string>> {
  try {
    return success(decodeBenchmark(await readFile(file, "utf8")));
  } catch (error) {
    return failure(`${file} is not a benchmark result file: ${getErrorMessage(error)}`);
  }
}

/** Checks that a file is writable, so that a bad path is rejected before minutes of measuring. */
async function canWrite(file: string): Promise<boolean> {
  const target = await access(file).then(
    () => file,
    () => path.dirname(file),
  );
  return access(target, constants.W_OK).then(
    () => true,
    () => false,
  );
}

async function getServerVersion(): Promise<string | null> {
  const [installation] = await listInstallations();
  return installation?.name ?? null;
}

/** Returns the one-minute load average. */
function getLoadAverage(): number {
  return Number((loadavg()[0] ?? 0).toFixed(2));
}

function fail(message: string): number {
  printError(`bench: ${message}`);
  return 2;
}
