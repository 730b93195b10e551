import { access, constants, readFile, writeFile } from "node:fs/promises";
import { loadavg } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { complain, say } from "@receipts/command-line/terminal.ts";
import {
  type Benchmark,
  benchmarkSubjects,
  decodeBenchmark,
  encodeBenchmark,
} from "@receipts/formats/site/benchmark.ts";
import { commitOf, machine } from "receipts/runs/index.ts";
import { listInstallations } from "../scripts/servers/postgres.ts";
import { compare, comparisonText } from "./harness/compare.ts";
import { measureAll } from "./harness/measure.ts";
import { onto } from "./harness/onto.ts";
import { watcherOn } from "./harness/progress.ts";
import { type Chosen, chosenBy } from "./harness/subjects.ts";
import { figureTable, tally } from "./harness/table.ts";

const usage = `npm run bench [-- SUBJECT…] [--rounds N] [--quick] [--out FILE] [--onto OLD] [--compare OLD]

Runs the benchmarks. Each figure is measured in the same rounds as its baseline, and reported with its
median, its interquartile range and whether it meets its target. A run takes several minutes. Other work
on the machine distorts the figures, so the load before and after is reported too.

  SUBJECT        ${benchmarkSubjects.join(", ")}, or one part such as
                 admission/batch (default: all)
  --rounds N     maximum number of rounds (default 5; slow parts use fewer)
  --quick        skip parts that take more than a few seconds
  --out FILE     write the results as JSON (schemas/receipts.benchmark-1.json); the Benchmarks page
                 shows bench/results/published.json
  --onto OLD     also keep the other figures of OLD, an earlier result file from this machine
  --compare OLD  report figures that are slower than in OLD by more than the spread

A part that needs a missing program, such as PostgreSQL, is reported as unavailable.

Exit codes: 0 measured; 1 a measurement failed, or --compare found a regression; 2 nothing was measured.`;

type Options = {
  readonly rounds: number;
  readonly quick: boolean;
  readonly out: string | undefined;
  /** To compare with, and to take the new figures into. */
  readonly before: Benchmark | undefined;
  readonly earlier: Benchmark | undefined;
};

process.exitCode = await bench(process.argv.slice(2));

async function bench(typed: readonly string[]): Promise<number> {
  const read = readArguments(typed);
  if (typeof read === "string") return refuse(read);
  if (read.help) {
    say(usage);
    return 0;
  }
  const rounds = Number(read.rounds);
  if (!Number.isSafeInteger(rounds) || rounds < 1) {
    return refuse(`--rounds must be a positive integer, such as --rounds 5, not "${read.rounds}"`);
  }
  const before = read.compare === undefined ? undefined : await readBefore(read.compare);
  if (typeof before === "string") return refuse(before);
  const earlier = read.onto === undefined ? undefined : await readBefore(read.onto);
  if (typeof earlier === "string") return refuse(earlier);
  if (read.out !== undefined && !(await canWrite(read.out))) {
    return refuse(`--out ${read.out} is not writable`);
  }
  // Last, since it loads all that can be measured.
  const chosen = await chosenBy(read.names);
  if (typeof chosen === "string") return refuse(chosen);
  return measure(chosen, { rounds, quick: read.quick, out: read.out, before, earlier });
}

async function measure(
  chosen: readonly Chosen[],
  { rounds, quick, out, before, earlier }: Options,
): Promise<number> {
  const startedOn = new Date().toISOString();
  const load = loadNow();
  const parts = chosen.flatMap(({ subject, parts }) =>
    parts.map(({ name }) => `${subject}/${name}`),
  );
  const found = await measureAll(chosen, { rounds, quick }, watcherOn(parts));
  const benchmark: Benchmark = {
    schema: "receipts.benchmark/1",
    volatile: true,
    startedOn,
    finishedOn: new Date().toISOString(),
    commit: commitOf(),
    machine: { ...machine(), node: process.version, postgres: await serverVersion() },
    load: { before: load, after: loadNow() },
    rounds,
    quick,
    figures: [...found.figures],
    curves: [...found.curves],
  };
  const whole = earlier === undefined ? benchmark : onto(earlier, benchmark);
  say(`${figureTable(benchmark.figures)}\n`);
  say(tally(benchmark.figures));
  if (typeof whole === "string") return refuse(`--onto: ${whole}`);
  if (out !== undefined) await writeFile(out, encodeBenchmark(whole));
  const comparison = before === undefined ? undefined : compare(before, benchmark);
  if (comparison !== undefined) say(`\n${comparisonText(comparison)}`);
  const failed = benchmark.figures.filter(
    ({ outcome }) => outcome.status === "unavailable" && outcome.why === "failed",
  );
  return failed.length > 0 || (comparison?.worse.length ?? 0) > 0 ? 1 : 0;
}

function readArguments(args: readonly string[]) {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        rounds: { type: "string", default: "5" },
        quick: { type: "boolean", default: false },
        out: { type: "string" },
        compare: { type: "string" },
        onto: { type: "string" },
        help: { type: "boolean", short: "h", default: false },
      },
    });
    return { ...values, names: positionals };
  } catch (error) {
    return messageOf(error);
  }
}

/** Returns the earlier measurement, or a message that says what is wrong with the file. */
async function readBefore(file: string): Promise<Benchmark | string> {
  try {
    return decodeBenchmark(await readFile(file, "utf8"));
  } catch (error) {
    return `${file} is not a benchmark result file: ${messageOf(error)}`;
  }
}

/** Tells whether a file can be written, so that a bad path is refused before minutes of measuring. */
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

async function serverVersion(): Promise<string | null> {
  const [installation] = await listInstallations();
  return installation?.name ?? null;
}

/** Processes that wanted to run in the last minute, on average. */
function loadNow(): number {
  return Number((loadavg()[0] ?? 0).toFixed(2));
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function refuse(message: string): number {
  complain(`bench: ${message}`);
  return 2;
}
